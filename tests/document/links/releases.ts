/** Reads the frozen files of a release, and checks what every release promises. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished } from 'vitest';
import { builtInLessons } from '../../../src/teaching/lessons/library/index.ts';
import { catalog } from '../../../src/engine/catalog.ts';
import * as library from '../../../src/node/package/index.ts';
import { murmuration } from '../../helpers/command.ts';
import { createTempFolder } from '../../helpers/folder.ts';

/** The first call of the command line builds it. */
export const BUILD_TIMEOUT_MS = 120_000;

export function openRelease(version: string) {
  const file = createTempFolder();
  const pathTo = (name: string): string =>
    fileURLToPath(new URL(`corpus/release-${version}/${name}`, import.meta.url));
  const readText = (name: string): string => readFileSync(pathTo(name), 'utf8');
  const readJson = (name: string) => JSON.parse(readText(`${name}.json`));

  function importModules(name: string, extension = 'mjs') {
    const entry = fileURLToPath(new URL('../../../src/node/package/index.ts', import.meta.url));
    const source = readText(`${name}.txt`).replace("'murmuration'", JSON.stringify(entry));
    return import(file(`${name}.${extension}`, source));
  }

  /** A custom protocol, whose file and export have the same name. */
  async function importProtocol(name: string, extension?: string) {
    // Test files share one catalog.
    onTestFinished(() => void (catalog.protocol as Map<string, unknown>).delete(name));
    return (await importModules(name, extension))[name];
  }
  return { file, pathTo, readText, readJson, importModules, importProtocol };
}

/** What a saved file says about its runs and their view. */
export function meaningOf(saved: Record<string, unknown>): object {
  const { format: _format, version: _version, models: _models, display: _display, ...kept } = saved;
  return kept;
}

export async function runJson(command: string, name: string, options = '') {
  const flags = options.split(' ').filter(Boolean);
  const { out, error } = await murmuration(command, name, ...flags, '--json');
  expect(out, error).not.toBe('');
  return JSON.parse(out);
}

export const expectNear = (found: number, expected: number, share: number): void =>
  expect(Math.abs(found / expected - 1), `${found}, against ${expected}`).toBeLessThanOrEqual(share);

export function expectModules(released: Record<string, { params: string[]; measures: string[] }>): void {
  const current = new Map(library.describe().map((module) => [`${module.family}.${module.id}`, module]));
  for (const [name, { params, measures }] of Object.entries(released)) {
    const module = current.get(name);
    const kept = {
      params: module?.params.map(({ path }) => path),
      measures: module?.measures.map((metric) => metric.name),
    };
    expect(kept, name).toEqual({
      params: expect.arrayContaining(params),
      measures: expect.arrayContaining(measures),
    });
  }
}

export function expectLessons(stepsById: Record<string, number>): void {
  for (const [id, steps] of Object.entries(stepsById))
    expect(builtInLessons.find((entry) => entry.id === id)?.lesson.steps.length, id).toBeGreaterThanOrEqual(
      steps,
    );
}

interface SavedRun {
  scenario: library.Scenario;
  commands?: library.Command[];
  pinned?: SavedRun[];
}

/** Expects each file or link to give the results of the saved scenarios and commands, and the commands to matter. */
export function expectSavedResults(saved: SavedRun, sources: readonly string[], seconds: number): void {
  const expected = [saved, ...(saved.pinned ?? [])].map(
    ({ scenario, commands }) => library.run(scenario, { seconds, commands }).measures,
  );
  for (const source of sources) {
    const outcome = library.run(source, { seconds });
    expect([outcome, ...(outcome.pinned ?? [])].map(({ measures }) => measures)).toEqual(expected);
  }
  for (const kind of new Set(saved.commands?.map((command) => command.do))) {
    const commands = saved.commands?.filter((command) => command.do !== kind);
    expect(library.run(saved.scenario, { seconds, commands }).measures, kind).not.toEqual(expected[0]);
  }
  if (saved.commands) expect(library.run(saved.scenario, { seconds }).measures).not.toEqual(expected[0]);
}

/** The path of every key in a JSON value, such as ".fits[].law". */
export const listKeys = (value: unknown, path = ''): string[] =>
  Array.isArray(value)
    ? value.flatMap((item) => listKeys(item, `${path}[]`))
    : Object.entries(typeof value === 'object' ? (value ?? {}) : {}).flatMap(([key, item]) => [
        `${path}.${key}`,
        ...listKeys(item, `${path}.${key}`),
      ]);
