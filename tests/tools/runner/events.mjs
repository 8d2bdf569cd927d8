/** What the reporters of Vitest and Playwright tell `tests/run.mjs` while the tests run, as lines of JSON on a pipe. */
import { writeSync } from 'node:fs';
import { relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { stripVTControlCharacters } from 'node:util';

/** @typedef {import('../selection/record.mjs').Tally} Tally */
/**
 * @typedef {{ kind: 'failed' | 'retried', file: string, title: string, message: string }} TestEvent
 * A retried test has failed once, and then passed.
 */
/** @typedef {{ kind: 'ended', file: string, seconds: number, tally: Tally }} FileEvent */

/** The descriptor after those of the standard streams. */
export const EVENT_PIPE = 3;
const MESSAGE_LINES = 14;
const LINE_LENGTH = 300;

const root = fileURLToPath(new URL('../../..', import.meta.url));

/** @param {TestEvent | FileEvent} event Its `file` is an absolute path. */
export function send(event) {
  const file = relative(root, event.file).replaceAll('\\', '/');
  writeSync(EVENT_PIPE, `${JSON.stringify({ ...event, file })}\n`);
}

/** The start of the errors' messages. The tool prints them in full when it ends. @param {readonly { message?: string }[]} errors */
export const summarizeErrors = (errors) =>
  stripVTControlCharacters(errors.map(({ message }) => message).join('\n'))
    .split('\n')
    .filter((line) => line.trim() !== '')
    .slice(0, MESSAGE_LINES)
    .map((line) => line.slice(0, LINE_LENGTH))
    .join('\n');
