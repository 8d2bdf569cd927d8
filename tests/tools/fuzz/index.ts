import { dataFiles } from './dataFiles.ts';
import type { Fuzzer } from './fuzzer.ts';
import { links } from './links.ts';
import { scenarios } from './scenarios.ts';
import { settings } from './settings.ts';
import { tables } from './tables.ts';
import { recordings, texts } from './texts.ts';

/** All fuzzers, by their name in `npm run hunt -- fuzz --kind NAME`. */
export const fuzzers: Readonly<Record<string, Fuzzer>> = {
  links,
  scenarios,
  texts,
  dataFiles,
  recordings,
  tables,
  settings,
};
