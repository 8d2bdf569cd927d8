/** What a channel's categories mean. Built-in modules declare it, and a user's module may leave it to their names. */
import type { ChannelInfo } from '../../../../engine/contract/frame.ts';

type Meanings = NonNullable<ChannelInfo['meanings']>;

const MAIN_CATEGORY =
  /^(leader|primary|server|root|commander|coordinator|orchestrator|working|busy|correct)$/i;
export const HARMFUL_CATEGORY = /\b(byzantine|fraud|harmful|bad|wrong|falsely|untrustworthy)\b/i;

function guessMeanings(categories: readonly string[]): Meanings {
  const find = (pattern: RegExp): number[] =>
    categories.flatMap((name, index) => (pattern.test(name) ? index : []));
  return {
    main: find(MAIN_CATEGORY).at(0) ?? (find(HARMFUL_CATEGORY).length > 0 ? 1 : undefined),
    isElected: find(/^(leader|primary|coordinator)$/i).length > 0,
    byzantine: find(/^byzantine$/i).at(0),
    down: find(/^down\b/i),
  };
}

/** Unless another is named, the main category is the last of a few, or else the second. */
export function meaningsOf({
  categories = [],
  meanings = guessMeanings(categories),
}: ChannelInfo): Meanings & { main: number } {
  const { main = categories.length <= 3 ? categories.length - 1 : 1 } = meanings;
  return { isElected: false, down: [], ...meanings, main };
}
