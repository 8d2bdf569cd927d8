import { describe, expect, it } from 'vitest';
import { descriptionChecks } from '../../../src/analysis/conformance/descriptions.ts';
import { everyEntry } from '../../helpers/catalogEntries.ts';

describe.each(everyEntry)('$name', ({ family, entry }) => {
  for (const { says, check } of descriptionChecks)
    it(says, () => expect(() => check(family, entry)).not.toThrow());
});
