import { expect, it } from 'vitest';
import { flagsOf } from '../../helpers/command.ts';
import { readCorpus } from './fixtures.ts';
import { BUILD_TIMEOUT_MS } from './releases.ts';

it.each(Object.entries<string[]>(JSON.parse(readCorpus('flags'))))(
  'the command "%s" keeps its released flags',
  async (command, flags) => {
    expect(await flagsOf(command)).toEqual(expect.arrayContaining(flags));
  },
  BUILD_TIMEOUT_MS,
);
