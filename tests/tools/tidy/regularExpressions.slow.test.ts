import { createContext, Script } from 'node:vm';
import { expect, it } from 'vitest';
import { filesMatching, filesUnder, formatLocation, parseFile, walk } from '../../helpers/source.ts';

/**
 * On this many characters, a linear match takes milliseconds and a quadratic one half a minute. The limit is
 * far from both.
 */
const RUN_LENGTH = 200_000;
const LIMIT_MS = 3000;
const runs = ['0', 'a', ' ', '\n', '"', ',', '.', '-', '<', '[', '('].map(
  (character) => `${character.repeat(RUN_LENGTH)}§`,
);

/** Expressions that are exempt because they only see short input, each with a description of that input. */
const exemptions: Readonly<Record<string, string>> = {
  // Linear, but it reads 40 characters ahead at each position, which comes near the limit on a busy machine.
  [/(?!.{0,40}\banswer(?: is\b|\*{0,2}:))[^*]{1,40}(?=\**\.?$)/.source]: 'the end of a reply',
};

/** A line that can hold a regular expression: it has two slashes, and is no import or comment. */
const TWO_SLASHES = /^(?! *(?:\/?\*|\/\/|import |\} from ))[^\n/]*\/[^\n/]*\//m;

const trial = new Script('for (const run of runs) run.search(expression)');

function isSlow(expression: RegExp): boolean {
  try {
    trial.runInContext(createContext({ runs, expression }), { timeout: LIMIT_MS });
    return false;
  } catch {
    return true;
  }
}

it('no regular expression takes quadratic time on a long run of one character', () => {
  const slow: string[] = [];
  const tried = new Set<string>();
  const unusedExemptions = new Set(Object.keys(exemptions));
  // The evidence code parses the project's own reference cases, not users' files.
  const paths = filesUnder('src').filter((file) => !file.startsWith('src/extras/evidence/'));
  for (const path of filesMatching(paths, TWO_SLASHES))
    walk(parseFile(path), (node) => {
      if (node.type !== 'Literal' || !('regex' in node)) return;
      const { pattern, flags } = node.regex;
      if (tried.has(`${pattern}/${flags}`)) return;
      tried.add(`${pattern}/${flags}`);
      unusedExemptions.delete(pattern);
      if (!Object.hasOwn(exemptions, pattern) && isSlow(new RegExp(pattern, flags)))
        slow.push(formatLocation(path, node));
    });
  expect(slow).toEqual([]);
  expect([...unusedExemptions], 'exemptions that match no expression').toEqual([]);
});
