import { expect, it } from 'vitest';
import { filesUnder, read } from '../helpers/source.ts';
import { browserPass, slowUnitTests } from '../quick.mjs';

it('the unit tests that the quick run leaves out exist', () =>
  expect(filesUnder('tests', /\.test\.ts$/)).toEqual(expect.arrayContaining(slowUnitTests)));

it.each(browserPass)('the quick run finds its test in %s: %s', (file, title) =>
  expect(read(`tests/browser/${file}`)).toContain(`test('${title}`),
);
