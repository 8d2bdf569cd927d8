/** Fits a node's name into its box, on one line or two. */
import { least, range } from 'd3';
import { textWidth } from '../../../drawing/draw/text.ts';
import { FONT_SIZE } from '../../../drawing/draw/surface.ts';

export const NAME_MARGIN = 6;
const ONE_LINE_SIZES = [14, FONT_SIZE];
/** Before the next word of "plan research", "plan_research" or "planResearch". */
const WORD_START = /[ _.-][^ _.-]|[a-z][A-Z]/;

const widthOf = (lines: readonly string[], size: number): number =>
  Math.max(...lines.map((line) => textWidth(line, { size, bold: true })));

function splitEvenly(name: string): string[] {
  const splits = range(1, name.length)
    .filter((at) => WORD_START.test(name.slice(at - 1, at + 1)))
    .map((at) => [name.slice(0, at).trimEnd(), name.slice(at)]);
  return least(splits, (lines) => widthOf(lines, FONT_SIZE)) ?? [name];
}

/** The largest form in bold that fits a box of this width, if any does. */
export function fitName(
  name: string,
  width: number,
  maxLines = 2,
): { lines: string[]; size: number } | undefined {
  const fit = (lines: string[], sizes: readonly number[]) => {
    const size = sizes.find((one) => widthOf(lines, one) <= width - NAME_MARGIN);
    return size === undefined ? undefined : { lines, size };
  };
  return fit([name], ONE_LINE_SIZES) ?? fit(maxLines > 1 ? splitEvenly(name) : [name], [FONT_SIZE]);
}
