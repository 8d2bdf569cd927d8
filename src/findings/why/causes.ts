/** Runs the trials that show what each of a visitor's changes did to each design. */
import { greatest } from 'd3';
import type { Scenario } from '../../engine/contract/scenario.ts';
import { type Change, undoChanges } from '../../document/changes.ts';
import { judgePoint, type Rules } from '../judge.ts';
import {
  type ChangeTrials,
  finishUnequally,
  hasEffect,
  type RankedChange,
  type Ranking,
  rankChanges,
} from './ranking.ts';
import { isComplete, type Trial, type TrialDesign, type TrialRunner, type TrialSetup } from './trials.ts';

/** Whether a run finishes is a yes or a no, which needs this many seeds to show a difference of a third. */
export const SEEDS_FOR_FINISHING = 24;

export type DesignCauses = Ranking & Pick<TrialDesign, 'label' | 'colourIndex'>;

export interface Causes {
  /** The current design first. */
  designs: readonly DesignCauses[];
  /** Of the designs on which a change has a clear effect, the one that moved most. Without any, the current one. */
  leading: DesignCauses;
  /** As they rank for that design. */
  changes: readonly RankedChange[];
}

/** The largest clear effect on a design. Runs that no longer finish outweigh any move of a mean. */
function measureMove({ changes, basis }: DesignCauses): number {
  const sizes = changes.filter(hasEffect).map(({ added, effect }) => Math.abs(added ?? effect));
  return basis === 'finished' ? Infinity : Math.max(...sizes);
}

export function orderCauses(designs: readonly DesignCauses[]): Causes {
  const moved = designs.filter(({ changes }) => changes.some(hasEffect));
  const leading = greatest(moved, measureMove) ?? designs[0];
  return { designs, leading, changes: leading.changes };
}

/** What one of the changes did to a design. */
export function findRanked({ changes }: Ranking, change: Change): RankedChange {
  const ranked = changes.find((one) => one.change === change);
  if (!ranked) throw new RangeError(`“${change.label}” was not ranked for this design.`);
  return ranked;
}

/** The position of the trial that clearly beats all others, by the rule of the curve. */
export function findWinner(trials: readonly (Trial | undefined)[], rules: Rules): number | undefined {
  if (rules.isNeutral) return undefined;
  const seeds = Math.min(...trials.map((trial) => trial?.outcomes.length ?? 0));
  const results = trials.map((trial) => ({
    outcomes: trial && isComplete(trial) ? trial.outcomes.slice(0, seeds).map(Number) : [],
    leftOut: trial?.leftOut,
  }));
  const verdict = judgePoint(results, rules);
  return verdict?.kind === 'winner' ? verdict.line : undefined;
}

/** Undefined if the start or the present has no trial. */
async function rankDesign(
  runner: TrialRunner,
  setup: TrialSetup,
  design: TrialDesign,
): Promise<DesignCauses | undefined> {
  const { catalog, present, start, changes, rules } = setup;
  const runEnds = (seeds: number): Promise<(Trial | undefined)[]> =>
    Promise.all([start, present].map((scenario) => design.run(runner, scenario, { seeds })));
  let [before, now] = await runEnds(setup.seeds);
  if (!before || !now) return undefined;
  if (![before, now].every(isComplete) && !finishUnequally(before, now)) {
    const [moreBefore, moreNow] = await runEnds(Math.max(setup.seeds, SEEDS_FOR_FINISHING));
    if (moreBefore && moreNow && finishUnequally(moreBefore, moreNow)) [before, now] = [moreBefore, moreNow];
  }

  const seeds = now.outcomes.length;
  const run = (scenario: Scenario): Promise<Trial | undefined> => design.run(runner, scenario, { seeds });
  async function tryChange(change: Change): Promise<ChangeTrials> {
    const others = changes.filter((other) => other !== change);
    if (others.length === 0) return { change, alone: now, undone: before };
    const [alone, undone] = await Promise.all(
      [others, [change]].map((some) => run(undoChanges(catalog, [present, start], some))),
    );
    return { change, alone, undone };
  }
  const trials = await Promise.all(changes.map(tryChange));
  return { ...rankChanges(before, now, trials, rules), label: design.label, colourIndex: design.colourIndex };
}

/** Undefined if nothing was changed, or if the current design has no trial at the start or at present. */
export async function findCauses(runner: TrialRunner, setup: TrialSetup): Promise<Causes | undefined> {
  const own = setup.changes.length > 0 && (await rankDesign(runner, setup, setup));
  if (!own) return undefined;
  const rivals = await Promise.all(setup.rivals.map((rival) => rankDesign(runner, setup, rival)));
  return orderCauses([own, ...rivals.filter((rival) => rival !== undefined)]);
}
