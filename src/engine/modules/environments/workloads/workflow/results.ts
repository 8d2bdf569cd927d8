/**
 * Whether the results of one run are right. A node with an `accuracy` makes a result, one with a `check` judges it, and
 * any other passes it on. A result has a part for each of its maker's copies. A visit is one execution of a node.
 */
import type { Check, Rate, Work } from '../../../../contract/workflow.ts';
import { hasSeparateTasks, modelOf, rateOf } from '../../../../contract/workflowRates.ts';
import { drawErrors, hasOwnTasks, OwnErrors } from './errors.ts';
import { Luck } from './luck.ts';
import type { Settings } from './params.ts';
import type { Plan } from './plan.ts';

/** A run that is not right has either passed its checks, or was still rejected when it ended. */
export type Outcome = 'right' | 'unnoticed' | 'rejected';

export interface TaskCounts {
  all: number;
  right: number;
}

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
  /** Whether its maker was given a wrong result: one entry, or one for each of several separate tasks. */
  wrongInputs: readonly boolean[];
  /** The visits that have sent it back, and whose nodes it has not reached again. */
  sentBackBy: readonly number[];
  /** The parts that a check has rejected. */
  rejected: readonly Part[];
  /** It has taken a branch for rejections, and no node has redone or judged it since. */
  isSentBack: boolean;
}

const createResult = (
  maker: Result['maker'],
  work: Work,
  parts: readonly Part[],
  wrongInputs: Result['wrongInputs'],
  sentBackBy: Result['sentBackBy'],
): Result => ({ maker, work, parts, wrongInputs, sentBackBy, rejected: [], isSentBack: false });

const createPart = (isWrong: boolean): Part => ({ isWrong, approvedBy: [] });

/** Of alternatives that no check has chosen from, the first counts. */
const isWrong = ({ work, parts }: Result): boolean =>
  work === 'best' ? parts[0].isWrong : parts.some((part) => part.isWrong);

const listWrongTasks = (result: Result): boolean[] =>
  result.work === 'each' ? result.parts.map((part) => part.isWrong) : [isWrong(result)];

/** Paths that carry the same parts keep them. Different results become one, which needs them all to be right. */
function merge(results: readonly Result[]): Result {
  const [first] = results;
  if (results.length === 1) return first;
  const isSentBack = results.some((result) => result.isSentBack);
  const rejected = [...new Set(results.flatMap((result) => result.rejected))];
  const sentBackBy = [...new Set(results.flatMap((result) => result.sentBackBy))];
  if (results.every(({ parts }) => parts === first.parts))
    return { ...first, rejected, isSentBack, sentBackBy };
  const parts = [createPart(results.some(isWrong))];
  const hasWrongInput = results.some(({ wrongInputs }) => wrongInputs.includes(true));
  const merged = createResult(undefined, 'each', parts, [hasWrongInput], sentBackBy);
  return { ...merged, rejected: rejected.length > 0 ? parts : [], isSentBack };
}

/** It has random streams of its own, so a run's times and branches are drawn as they are without rates. */
export class Results {
  private readonly plan: Plan;
  private readonly settings: Settings;
  /** Two streams for each node, so that compared designs have the same luck. */
  private readonly luck: Luck;
  private readonly errors: OwnErrors;
  /** By visit. The first is the start's. */
  private readonly results: Result[] = [createResult(undefined, 'each', [createPart(false)], [false], [])];
  /** By visit: its node. */
  private readonly visited: number[] = [0];
  /** By node. */
  private readonly latest: (Result | undefined)[] = [];
  private hasRunOutOfRetries = false;
  /** The latest result of a node whose copies each have a task. */
  private tasks: readonly Part[] = [];

  constructor(plan: Plan, settings: Settings, seed: number, serial: number) {
    this.plan = plan;
    this.settings = settings;
    this.luck = new Luck(seed, serial, 2 * plan.nodes.length);
    this.errors = new OwnErrors(this.luck, settings);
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
    this.visited.push(node);
    this.latest[node] = result;
  }

  private rateAt(node: number, rate: Rate): number {
    const { name, written } = this.plan.nodes[node];
    return rateOf(rate, modelOf(name, written, this.settings.strongFor));
  }

  private make(node: number, accuracy: Rate, input: Result, copies: number): Verdict {
    const { written } = this.plan.nodes[node];
    const { work = 'each' } = written;
    // Rework starts from the node's earlier input, and not from the rejected result.
    const wrongInputs = input.isSentBack ? (this.latest[node] ?? input).wrongInputs : listWrongTasks(input);
    const hasWrongInput = wrongInputs.includes(true);
    const isPaired = hasOwnTasks(work, copies, this.settings) && wrongInputs.length === copies;
    const keepsParts = input.isSentBack && input.maker === node && (work === 'each' || work === 'total');
    const running: number[] = [];
    for (let copy = 0; copy < copies; copy++)
      if (!keepsParts || input.rejected.includes(input.parts[copy])) running.push(copy);
    const lastVisit = this.visited.lastIndexOf(node);
    const isRetry = input.sentBackBy.some((sender) => sender > lastVisit);
    const errors = this.errors.draw({
      node,
      accuracy: this.rateAt(node, accuracy),
      work,
      copies,
      running,
      isRetry,
    });
    const made = new Map<number, boolean>();
    let parts = keepsParts ? input.parts.slice() : [];
    for (const copy of running) {
      parts[copy] = createPart((isPaired ? wrongInputs[copy] : hasWrongInput) || errors[made.size]);
      made.set(copy, parts[copy].isWrong);
    }
    if (hasSeparateTasks(written)) this.tasks = parts;
    if (work === 'vote') {
      const lead = copies - 2 * parts.filter((part) => part.isWrong).length;
      parts = [createPart(lead < 0 || (lead === 0 && this.luck.uniform(2 * node + 1) < 0.5))];
    }
    this.record(node, createResult(node, work, parts, wrongInputs, input.sentBackBy));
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
    const judged = createResult(
      input.maker,
      work,
      chosen ? [chosen] : parts,
      input.wrongInputs,
      input.sentBackBy,
    );
    if (!chosen) judged.rejected = rejected;
    this.record(node, judged);
    return { rejects: judged.rejected.length };
  }

  /** Whether a visit takes its branch for rejections. Once that is used up, the run goes on with what it has. */
  sendsBack(visit: number, hasRetry: boolean): boolean {
    const result = this.results[visit];
    if (result.isSentBack) return false;
    const sentBackBy = result.sentBackBy.filter((sender) => this.visited[sender] !== this.visited[visit]);
    const isRejected = result.rejected.length > 0;
    this.results[visit] =
      isRejected && hasRetry
        ? { ...result, isSentBack: true, sentBackBy: [...sentBackBy, visit] }
        : { ...result, rejected: [], sentBackBy };
    if (!isRejected) return false;
    this.hasRunOutOfRetries ||= !hasRetry;
    return hasRetry;
  }

  /** Of the separate tasks, as the last node that had them left them. */
  countTasks(): TaskCounts {
    return { all: this.tasks.length, right: this.tasks.filter((part) => !part.isWrong).length };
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
