/** Draws the errors that a node's copies make themselves, whatever they were given. A run has one `OwnErrors`. */
import { mendChance, partAccuracy, spoilChance } from '../../../../contract/retryRule.ts';
import type { Work } from '../../../../contract/workflow.ts';
import { log, pow } from '../../../../math/index.ts';
import { successAt, tabulateDifficulty } from '../attempts/difficulty.ts';
import type { Luck } from './luck.ts';
import type { Settings } from './params.ts';

const MAX_TABLES = 200;
/** The start draws nothing else, so its stream gives the difficulties. */
const DIFFICULTY_STREAM = 0;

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
export function drawErrors(
  luck: Luck,
  stream: number,
  pNone: number,
  count: number,
  whole: number,
): boolean[] {
  const hasError = Array<boolean>(count).fill(pNone === 0);
  if (pNone === 0 || pNone === 1) return hasError;
  const meanGap = whole / -log(pNone);
  for (let at = luck.exponential(stream, meanGap); at < count; at += luck.exponential(stream, meanGap))
    hasError[Math.floor(at)] = true;
  return hasError;
}

/** One visit of a node with an accuracy. */
export interface Attempt {
  node: number;
  accuracy: number;
  work: Work;
  /** How many copies the node has, and those of them that run. */
  copies: number;
  running: readonly number[];
  /** Whether it runs again because of a rejection. */
  isRetry: boolean;
  /** Whether it goes on with its own earlier work, as an agent does after a tool's reply. */
  isContinued: boolean;
}

/** Whether each copy of a node has a task of its own, with its own difficulty and its own input. */
export const hasOwnTasks = (work: Work, copies: number, { retry }: Settings): boolean =>
  retry === 'harder' && work === 'each' && copies > 1;

export class OwnErrors {
  private readonly luck: Luck;
  private readonly settings: Settings;
  /** By task, as far as needed: the share of all tasks that are harder. The first is the run's. */
  private readonly ranks: number[] = [];
  /** By node and copy: whether its latest work was wrong, and how many retries it has made. */
  private readonly histories: ({ hasError: boolean[]; retries: number[] } | undefined)[] = [];

  constructor(luck: Luck, settings: Settings) {
    this.luck = luck;
    this.settings = settings;
  }

  /** For each copy that runs: whether its work has an error. */
  draw(attempt: Attempt): boolean[] {
    if (this.settings.retry === 'fresh') return this.drawFirst(attempt);
    const { node, accuracy, work, copies, running, isRetry, isContinued } = attempt;
    const history = this.histories[node];
    if (!isRetry || !history) {
      const hasError = this.drawFirst(attempt);
      // All rounds of a loop of tools are one try, which has an error if any of them had.
      if (history && isContinued)
        history.hasError = hasError.map((error, copy) => error || history.hasError[copy]);
      else this.histories[node] = { hasError, retries: hasError.map(() => 0) };
      return hasError;
    }
    const { correlation, retrySuccess } = this.settings;
    const mean = partAccuracy(accuracy, correlation, work === 'total' ? copies : 1, pow);
    const { hasError, retries } = history;
    for (const copy of running) {
      const retry = ++retries[copy];
      const pWrong = hasError[copy]
        ? 1 - mendChance(mean, retrySuccess, retry)
        : spoilChance(mean, retrySuccess, retry);
      hasError[copy] = this.luck.uniform(2 * node) < pWrong;
    }
    return running.map((copy) => hasError[copy]);
  }

  private drawFirst({ node, accuracy, work, copies, running }: Attempt): boolean[] {
    if (hasOwnTasks(work, copies, this.settings))
      return running.map((task) => this.luck.uniform(2 * node) < 1 - this.accuracyOn(task, accuracy));
    const whole = work === 'total' ? copies : 1;
    return drawErrors(this.luck, 2 * node, this.accuracyOn(0, accuracy), running.length, whole);
  }

  private accuracyOn(task: number, accuracy: number): number {
    while (this.ranks.length <= task) this.ranks.push(this.luck.uniform(DIFFICULTY_STREAM));
    return accuracyAt(accuracy, this.settings.correlation, this.ranks[task]);
  }
}
