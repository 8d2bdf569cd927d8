/**
 * Finds the width of each recorded run: the number of copies in its main fan-out, such as parallel workers. A node
 * is wide if its number of copies follows the width. A visit is one pass of a run through a node, with all its
 * copies. `assignWidths` is the entry point.
 */
import { greatest, group, variance } from 'd3';
import { TOOL_NODE } from '../readers/attributes/names.ts';
import { isSetting } from './counts.ts';
import { attemptsOf, type RecordedRun, type Visit, visitsOf } from './runs.ts';

/** A node's copies follow the width if they equal it in this share of its visits. */
const WIDTH_AGREEMENT = 0.9;

/** LangGraph's `Send` marks a fan-out even if it has one copy. A prebuilt agent also sends its tool calls. */
const isSent = ({ graphTask }: Visit): boolean =>
  graphTask !== undefined && graphTask.node !== TOOL_NODE && graphTask.triggers.includes('__pregel_push');

/** Parallel tool calls are usually the model's choice, and no width that a user could set. */
function isFanOut(visits: readonly Visit[]): boolean {
  if (visits.some(isSent)) return true;
  const counts = visits.map(({ copies }) => copies.length);
  const attempts = attemptsOf(visits);
  const isToolCall =
    attempts.some(({ hasTools }) => hasTools) && attempts.every(({ modelCalls }) => modelCalls.length === 0);
  return isToolCall ? isSetting(counts) : counts.some((count) => count > 1);
}

/** The nodes whose number of copies is the width of each run. */
export function findWideNodes(runs: readonly RecordedRun[]): Set<string> {
  const visits = runs.flatMap((run) => visitsOf(run).map((visit) => ({ visit, width: run.width })));
  const wide = new Set<string>();
  for (const [node, own] of group(visits, ({ visit }) => visit.node)) {
    if (!isFanOut(own.map(({ visit }) => visit))) continue;
    const agreeing = own.filter(({ visit, width }) => visit.copies.length === width);
    if (agreeing.length >= WIDTH_AGREEMENT * own.length) wide.add(node);
  }
  return wide;
}

/** Each run's width if `node` sets it: its copies in the first visit, or NaN. */
const withWidthsOf = (runs: readonly RecordedRun[], node: string): RecordedRun[] =>
  runs.map((run) => ({
    ...run,
    width: visitsOf(run).find((visit) => visit.node === node)?.copies.length ?? Number.NaN,
  }));

export const folderOf = (file: string): string => file.split(/[/\\]/).slice(0, -1).join('/');

/** A run that took a branch without the fan-out gets a width from the runs in its file, or else its folder. */
function fillWidths(runs: readonly RecordedRun[]): void {
  const known = runs.filter(({ width }) => width > 0);
  const anywhere = (): string => '';
  for (const scopeOf of [(file: string) => file, folderOf, anywhere]) {
    const knownByScope = group(known, ({ file }) => scopeOf(file));
    const unknown = runs.filter(({ width }) => Number.isNaN(width));
    for (const [scope, missing] of group(unknown, ({ file }) => scopeOf(file))) {
      const donors = knownByScope.get(scope) ?? [];
      if (donors.length === 0) continue;
      // Evenly spaced donors keep the proportions of the widths.
      for (const [i, run] of missing.entries())
        run.width = donors[Math.floor(((i + 0.5) * donors.length) / missing.length)].width;
    }
  }
}

/** The width is the fan-out that is steady within a run and varies most between runs. Without one it is 1. */
export function assignWidths(runs: RecordedRun[]): RecordedRun[] {
  const candidates = [...group(runs.flatMap(visitsOf), ({ node }) => node)].flatMap(([node, visits]) => {
    if (!isFanOut(visits)) return [];
    const assigned = withWidthsOf(runs, node);
    return findWideNodes(assigned).has(node) ? [assigned] : [];
  });
  const chosen = greatest(candidates, (assigned) => variance(assigned, ({ width }) => width) ?? 0);
  if (chosen) fillWidths(chosen);
  return chosen ?? runs;
}
