import { createStore, type StoreApi } from 'zustand/vanilla';
import { formatQuestionLink, type QuestionState } from '../../../content/documents/questionLink.ts';
import type { Value } from '../../../engine/contract/params.ts';
import type { Comparison } from '../../../analysis/studies/sweep/comparison.ts';
import { answerKey, questionHeadline, type ShippedAnswers } from '../../../content/questions/answers.ts';
import type { Patch, Setting } from '../../../content/questions/question.ts';
import { type Catalog, defaultSetting, withPreset } from '../../../content/questions/setting.ts';
import { PlaygroundController } from '../../playground/store/controller.ts';
import { loadCatalog } from '../../views/sweep/store/workers.ts';
import { hasChanges } from './changes.ts';
import { type Guess, promptedDesign, storeGuess } from './guesses.ts';
import { findProblems } from './scenarios.ts';

/** The state of a question's page: what its link holds, and what is loaded or entered since. */
export interface PageState extends QuestionState {
  /** False while the reader is asked to guess. */
  isRevealed: boolean;
  guess: Guess | null;
  /** The precomputed curves, if the question has any. */
  answers: ShippedAnswers | null;
  /** Empty until something needs it. */
  catalog: Catalog;
  /** The setting before the latest parameter change, drawn for comparison. */
  previous: Setting | null;
  /** Why a link or change was not applied in full. */
  notice: string;
}

export const linkOf = (state: PageState): string =>
  state.isRevealed ? formatQuestionLink(state) : state.question.id;

/** The reader's guess, while the parameters are those that the prompt was about. */
export function applicableGuess({ question, setting, guess }: PageState): Guess | null {
  const isAsAsked = answerKey(question, setting) === answerKey(question, defaultSetting(question));
  return isAsAsked && !hasChanges(setting) ? guess : null;
}

export const seedOf = ({ seed, answers, question }: PageState): number =>
  seed ?? answers?.seed ?? question.scenario.seed;

/** The state of one open question and the actions on it. It does not touch the URL. */
export class QuestionModel {
  readonly store: StoreApi<PageState>;
  /** Runs the designs. It is the question's own, so the user's Playground stays as it is. */
  readonly playground = new PlaygroundController();
  /** The end of the queue of `editChanges` calls. */
  private edits: Promise<void> = Promise.resolve();

  constructor(state: PageState) {
    this.store = createStore(() => state);
  }

  get state(): PageState {
    return this.store.getState();
  }

  update(change: Partial<PageState>): void {
    this.store.setState(change);
  }

  /** Shows the answer at the point that the headline names, or else at the point that was asked about. */
  reveal(guess: Guess | null, comparison: Comparison, view = this.state.view): void {
    const { question } = this.state;
    if (guess) storeGuess(question, guess);
    // A guess of the best design is answered with that design.
    const winner = comparison.columns.find(({ at }) => at === question.guess.at)?.verdict?.best[0]?.design.id;
    const design = question.guess.kind === 'design' && winner ? winner : promptedDesign(question);
    const focus = questionHeadline(question, comparison, design)?.focus;
    this.select({ at: focus?.at ?? question.guess.at, design: focus?.design.id ?? design });
    this.update({ isRevealed: true, guess, view });
  }

  /**
   * Selects another axis value (`at`) or design. If only the design changes, the selected run's actions on agents, such as
   * crashes, are kept. All other actions are dropped.
   */
  select(point: Partial<Setting>): void {
    const { setting: before, commands } = this.state;
    const setting = { ...before, ...point };
    const hasSameValues = setting.at === before.at && setting.values === before.values;
    if (hasSameValues && setting.design === before.design) return;
    this.update({
      setting,
      commands: hasSameValues ? commands.filter(({ agent }) => agent !== undefined) : [],
      designActions: [],
    });
  }

  /** Removes the action that is latest in simulated time. */
  undoAction(): void {
    const { commands, designActions = [] } = this.state;
    const last = designActions.at(-1)?.command;
    if (last && commands.every(({ time }) => time <= last.time))
      this.update({ designActions: designActions.slice(0, -1) });
    else this.update({ commands: commands.slice(0, -1) });
  }

  setParameter(id: string, value: Value): void {
    const { question, setting } = this.state;
    const parameter = question.parameters.find((one) => one.id === id);
    if (!parameter) throw new RangeError(`The question has no parameter "${id}".`);
    this.update({
      setting: withPreset(setting, parameter, value),
      previous: setting,
      commands: [],
      designActions: [],
      notice: '',
    });
  }

  async loadCatalog(): Promise<Catalog> {
    const catalog = await loadCatalog();
    this.update({ catalog });
    return catalog;
  }

  /** Edits the scenario, in the order of the calls. An invalid edit keeps the current one and says why. */
  editChanges(edit: (changes: Patch) => Patch): Promise<void> {
    this.edits = this.edits
      .then(() => this.applyChanges(edit))
      .catch((error: Error) => this.update({ notice: error.message }));
    return this.edits;
  }

  private async applyChanges(edit: (changes: Patch) => Patch): Promise<void> {
    await this.loadCatalog();
    const { question, setting } = this.state;
    const changes = edit(setting.changes ?? {});
    const [problem] = await findProblems(question, { ...setting, changes });
    if (problem) throw new RangeError(problem.message);
    this.update({ setting: { ...this.state.setting, changes }, previous: setting, notice: '' });
  }
}
