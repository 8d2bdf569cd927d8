/**
 * Whether the results of one run are right. A node with an `accuracy` makes a result, one with a `check` judges it, and
 * any other passes it on. A result has a part for each of its maker's copies. A visit is one execution of a node.
 */
import type { Check, Rate, Work } from '../../../../contract/workflow.ts';
import { modelOf, rateOf } from '../../../../contract/workflowRates.ts';
import { log } from '../../../../math/index.ts';
import { successAt, tabulateDifficulty } from '../attempts/difficulty.ts';
import { Luck } from './luck.ts';
import type { Settings } from './params.ts';
import type { Plan } from './plan.ts';

const MAX_TABLES = 200;
/** The start draws nothing else, so its stream gives the run's difficulty. */
const DIFFICULTY_STREAM = 0;

/** A run that is not right has either passed its checks, or was still rejected when it ended. */
export type Outcome = 'right' | 'unnoticed' | 'rejected';

/** What a visit did. */
export interface Verdict {
  /** For a node with an accuracy: the copies that ran, each with whether its result is wrong. */
  made?: ReadonlyMap<number, boolean>;
  /** For a check: how many parts it rejected. */
  rejects?: number;
}

interface Part {
  isWrong: boolean;
  /** The nodes that have approved it, and so do not judge it again. */
  approvedBy: number[];
}

interface Result {
  /** The node that made it. Undefined for the start, and where several results have met. */
  maker: number | undefined;
  work: Work;
  parts: readonly Part[];
  /** Its maker was given a wrong result. */
  hasWrongInput: boolean;
  /** The parts that a check has rejected. */
  rejected: readonly Part[];
  /** It has taken a branch for rejections, and no node has redone or judged it since. */
  isSentBack: boolean;
}

const createResult = (
  maker: Result['maker'],
  work: Work,
  parts: readonly Part[],
  hasWrongInput: boolean,
): Result => ({ maker, work, parts, hasWrongInput, rejected: [], isSentBack: false });

const createPart = (isWrong: boolean): Part => ({ isWrong, approvedBy: [] });

/** Of alternatives that no check has chosen from, the first counts. */
const isWrong = ({ work, parts }: Result): boolean =>
  work === 'best' ? parts[0].isWrong : parts.some((part) => part.isWrong);

/** Paths that carry the same parts keep them. Different results become one, which needs them all to be right. */
function merge(results: readonly Result[]): Result {
  const [first] = results;
  if (results.length === 1) return first;
  const isSentBack = results.some((result) => result.isSentBack);
  const rejected = [...new Set(results.flatMap((result) => result.rejected))];
  if (results.every(({ parts }) => parts === first.parts)) return { ...first, rejected, isSentBack };
  const parts = [createPart(results.some(isWrong))];
  const hasWrongInput = results.some((result) => result.hasWrongInput);
  const merged = createResult(undefined, 'each', parts, hasWrongInput);
  return { ...merged, rejected: rejected.length > 0 ? parts : [], isSentBack };
}

/** By accuracy: the table for the correlation that it last had. */
const tables = new Map<number, { correlation: number; table: Float64Array }>();

/** The accuracy on the task that is easier than a share `rank` of all tasks. */
function accuracyAt(accuracy: number, correlation: number, rank: number): number {
  if (correlation === 0 || accuracy === 0 || accuracy === 1) return accuracy;
  const model = { accuracy, correlation, sameError: 0, noAnswer: 0 };
  let known = tables.get(accuracy);
  if (known?.correlation !== correlation) {
    if (tables.size > MAX_TABLES) tables.clear();
    known = { correlation, table: tabulateDifficulty(model) };
    tables.set(accuracy, known);
  }
  return successAt(model, known.table, rank);
}

/**
 * Draws which of `count` parts have an error, if `whole` parts together have none with probability `pNone`. Errors fall
 * along the job as a Poisson process, so each part is independently free of them with probability pNone^(1/whole).
 * Unlike a coin for each part, this gives a run the same errors at every width, and so keeps a level curve level.
 */
function drawErrors(luck: Luck, stream: number, pNone: number, count: number, whole: number): boolean[] {
  const hasError = Array<boolean>(count).fill(pNone === 0);
  if (pNone === 0 || pNone === 1) return hasError;
  const meanGap = whole / -log(pNone);
  for (let at = luck.exponential(stream, meanGap); at < count; at += luck.exponential(stream, meanGap))
    hasError[Math.floor(at)] = true;
  return hasError;
}

/** It has random streams of its own, so a run's times and branches are drawn as they are without rates. */
export class Results {
  private readonly plan: Plan;
  private readonly settings: Settings;
  /** Two streams for each node, so that compared designs have the same luck. */
  private readonly luck: Luck;
  /** The run's difficulty. */
  private readonly rank: number;
  /** By visit. The first is the start's. */
  private readonly results: Result[] = [createResult(undefined, 'each', [createPart(false)], false)];
  /** By node. */
  private readonly latest: (Result | undefined)[] = [];
  private hasRunOutOfRetries = false;

  constructor(plan: Plan, settings: Settings, seed: number, serial: number) {
    this.plan = plan;
    this.settings = settings;
    this.luck = new Luck(seed, serial, 2 * plan.nodes.length);
    this.rank = this.luck.uniform(DIFFICULTY_STREAM);
  }

  /** Draws the result of the next visit, to which the visits `sources` have led. */
  visit(node: number, sources: readonly number[], copies: number): Verdict {
    const { written, join } = this.plan.nodes[node];
    const input = this.gatherInput(sources, join);
    if (written.accuracy !== undefined) return this.make(node, written.accuracy, input, copies);
    if (written.check) return this.judge(node, written.check, input);
    this.record(node, input);
    return {};
  }

  private gatherInput(sources: readonly number[], join: readonly number[]): Result {
    if (sources.length === 1 && join.length === 0) return this.results[sources[0]];
    // If only one of a join's paths was redone, the others still contribute their earlier results.
    const joined = join.flatMap((source) => this.latest[source] ?? []);
    return merge([...new Set([...sources.map((source) => this.results[source]), ...joined])]);
  }

  private record(node: number, result: Result): void {
    this.results.push(result);
    this.latest[node] = result;
  }

  private rateAt(node: number, rate: Rate): number {
    return rateOf(rate, modelOf(this.plan.nodes[node].written, this.settings.strongFor));
  }

  private make(node: number, accuracy: Rate, input: Result, copies: number): Verdict {
    const { work = 'each' } = this.plan.nodes[node].written;
    // Rework starts from the node's earlier input, and not from the rejected result.
    const hasWrongInput = input.isSentBack ? (this.latest[node] ?? input).hasWrongInput : isWrong(input);
    const keepsParts = input.isSentBack && input.maker === node && (work === 'each' || work === 'total');
    const p = accuracyAt(this.rateAt(node, accuracy), this.settings.correlation, this.rank);
    const errors = drawErrors(
      this.luck,
      2 * node,
      p,
      keepsParts ? input.rejected.length : copies,
      work === 'total' ? copies : 1,
    );
    const made = new Map<number, boolean>();
    let parts: Part[] = [];
    for (let copy = 0; copy < copies; copy++) {
      const isKept = keepsParts && !input.rejected.includes(input.parts[copy]);
      parts.push(isKept ? input.parts[copy] : createPart(hasWrongInput || errors[made.size]));
      if (!isKept) made.set(copy, parts[copy].isWrong);
    }
    if (work === 'vote') {
      const lead = copies - 2 * parts.filter((part) => part.isWrong).length;
      parts = [createPart(lead < 0 || (lead === 0 && this.luck.uniform(2 * node + 1) < 0.5))];
    }
    this.record(node, createResult(node, work, parts, hasWrongInput));
    return { made };
  }

  private judge(node: number, { catches, falseRejections }: Check, input: Result): Verdict {
    const { work, parts } = input;
    const open = parts.filter(({ approvedBy }) => !approvedBy.includes(node));
    const pNone = 1 - this.rateAt(node, falseRejections);
    const doubts = drawErrors(this.luck, 2 * node, pNone, open.length, work === 'total' ? parts.length : 1);
    // The rejections of an earlier check stand until a branch has sent them back.
    const rejected = input.isSentBack ? [] : input.rejected.slice();
    for (let index = 0; index < open.length; index++) {
      const part = open[index];
      const isRejected = part.isWrong
        ? this.luck.uniform(2 * node + 1) < this.rateAt(node, catches)
        : doubts[index];
      if (!isRejected) part.approvedBy.push(node);
      else if (!rejected.includes(part)) rejected.push(part);
    }
    const chosen = work === 'best' && parts.find((part) => !rejected.includes(part));
    const judged = createResult(input.maker, work, chosen ? [chosen] : parts, input.hasWrongInput);
    if (!chosen) judged.rejected = rejected;
    this.record(node, judged);
    return { rejects: judged.rejected.length };
  }

  /** Whether a visit takes its branch for rejections. Once that is used up, the run goes on with what it has. */
  sendsBack(visit: number, hasRetry: boolean): boolean {
    const result = this.results[visit];
    if (result.rejected.length === 0 || result.isSentBack) return false;
    this.results[visit] = hasRetry ? { ...result, isSentBack: true } : { ...result, rejected: [] };
    this.hasRunOutOfRetries ||= !hasRetry;
    return hasRetry;
  }

  /** A run that ends on a branch for rejections has given up. */
  outcome(visits: readonly { isLast: boolean }[]): Outcome {
    const last = this.results.filter((_, visit) => visits[visit].isLast);
    if (last.some(({ isSentBack }) => isSentBack)) return 'rejected';
    if (last.length > 0 && !last.some(isWrong)) return 'right';
    return this.hasRunOutOfRetries || last.some(({ rejected }) => rejected.length > 0)
      ? 'rejected'
      : 'unnoticed';
  }
}
