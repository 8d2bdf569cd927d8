import { type ChildProcess, spawn } from 'node:child_process';
import { join } from 'node:path';
import { built } from '../../src/node/tools/cli.mjs';
import { awaitOnce } from './sharedResults.ts';

export interface CommandResult {
  code: number | null;
  out: string;
  error: string;
}

/** Finding the build hashes every source file, so each test worker does it once. */
let build: Promise<string> | undefined;

/** Those of vite.config.ts, which spare a short run much of its compiling. */
const v8Flags = process.execArgv.filter((flag) => /^--(max-semi|max-inlined|interrupt-budget)/.test(flag));

/** Starts the CLI with its output piped. `ended` resolves when the process exits. */
export async function start(
  ...options: string[]
): Promise<{ process: ChildProcess; ended: Promise<CommandResult> }> {
  const file = join(await (build ??= built()), 'murmuration.js');
  // Playwright sets FORCE_COLOR, which makes Node warn on stderr if the user has set NO_COLOR.
  const env = { ...process.env, FORCE_COLOR: undefined };
  const child = spawn(process.execPath, [...v8Flags, file, ...options], {
    env,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let [out, error] = ['', ''];
  child.stdout.on('data', (text) => (out += text));
  child.stderr.on('data', (text) => (error += text));
  return {
    process: child,
    ended: new Promise((resolve) => child.on('close', (code) => resolve({ code, out, error }))),
  };
}

export const murmuration = async (...options: string[]): Promise<CommandResult> =>
  (await start(...options)).ended;

/** The flags in a command's help, or in the program's for an empty name. The tests of every release ask for them. */
export async function flagsOf(command: string): Promise<string[]> {
  const { out } = await awaitOnce(['help', command], () =>
    murmuration(...[command, '--help'].filter(Boolean)),
  );
  return out.match(/--[a-z-]+/g) ?? [];
}
