import { createStore } from 'zustand/vanilla';
import { counterexampleDocument } from '../../../../content/documents/counterexample.ts';
import type { PlaygroundDocument } from '../../../../content/documents/document.ts';
import { type Program, type ProgramFamily, programsOf } from '../../../../engine/contract/program.ts';
import type { Scenario } from '../../../../engine/contract/scenario.ts';
import { errorText } from '../../../../engine/contract/values.ts';
import type { CheckProgress, CheckReport, CheckRequest, Counterexample } from '../../../../programs/check.ts';
import { blankStarter, type Starter, starters } from '../../../../programs/starters.ts';
import { editableFamily, findStarterId } from '../../../../programs/twins.ts';
import type { PlaygroundController } from '../../store/controller.ts';
import { isSameValue } from '../../store/parameters.ts';
import { addProgram } from '../../store/programCatalog.ts';
import { currentSettings } from '../../store/state.ts';
import { prefersReducedMotion } from '../../../common/store/motion.ts';
import { checkInWorkers } from './checkPool.ts';
import { type Draft, draftStore, findDraft, rememberDraft, saveDraft } from './drafts.ts';
import { editors } from './editors.ts';
import { reviseProgram, starterDocument, withProgram } from './programRun.ts';

/** A lesson's exercise. Its scenario and check cannot be changed. */
export interface ExerciseContext {
  draftId: string;
  document: PlaygroundDocument;
  onSolved(scenario: Scenario): void;
}

export interface CodeState extends Program {
  exercise: ExerciseContext | null;
  /** Why the source in the editor could not be started or checked. */
  error: string | null;
  progress: CheckProgress | null;
  checked: { request: CheckRequest; source: string; report: CheckReport } | null;
  /** What is beside the editor. */
  side: 'network' | 'sequence' | 'environment' | 'help';
}

/** Counterexamples with more agents are easier to follow in the network view. */
const MAX_AGENTS_IN_SEQUENCE = 8;

/** Identifies a program by its source, or a built-in module by the id of the starter that resembles it. */
const programKey = (family: ProgramFamily, sourceOrId: string): string => `${family} ${sourceOrId}`;

const withoutPrograms = (scenario: Scenario): object => ({
  ...scenario,
  ...Object.fromEntries(programsOf(scenario).map(({ family }) => [family, null])),
});

/**
 * The state of one Playground's Code tab, where the user edits, runs and checks a program. It outlives the tab, so that
 * a look at another view loses nothing. A starter is a sample program with its own scenario, and a draft is the user's
 * text as saved in the browser. A check that fails gives a counterexample, which can be replayed.
 */
export class CodeEditor {
  readonly store = createStore<CodeState>(() => ({
    family: 'protocol',
    source: '',
    exercise: null,
    error: null,
    progress: null,
    checked: null,
    side: 'network',
  }));
  private readonly controller: PlaygroundController;
  private draftId = '';
  /** The source from which the draft's edits started, or which was last run. */
  private base = '';
  /** True while the text came from `show`, and so must not overwrite the draft. */
  private isTextUnsaved = false;
  /** The `programKey` of what was running when the editor was last filled. Empty before the first time. */
  private followed = '';
  private checking = new AbortController();
  /** The counterexample on screen, and the document that was checked. */
  private replayed: { scenario: Scenario; original: PlaygroundDocument } | null = null;

  constructor(controller: PlaygroundController) {
    this.controller = controller;
    draftStore.subscribe((drafts, previous) => this.syncWithOtherTabs(drafts, previous));
  }

  get state(): CodeState {
    return this.store.getState();
  }

  /** The document that Check examines: a counterexample stands for the one from which it was found. */
  private get original(): PlaygroundDocument {
    const beforeReplay = this.isReplaying ? this.replayed?.original : undefined;
    return this.state.exercise?.document ?? beforeReplay ?? this.controller.state.document;
  }

  /** Fills the editor when another program or module has started, with the user's draft of it if there is one. */
  follow(scenario: Scenario, family = this.state.family): void {
    const { program, key } = this.findProgram(scenario, family);
    if (key === this.followed) return;
    const { id, draft } = this.findDraftOf(program);
    this.followed = key;
    this.load({ ...(draft ?? program), base: program.source }, id);
  }

  /** An exercise always saves under its own id, but restores its draft only when it opens. */
  private findDraftOf(program: Program): { id?: string; draft?: Draft } {
    const { exercise } = this.state;
    if (!exercise) {
      const [id, draft] = findDraft(program.source) ?? [];
      return { id, draft };
    }
    const isOpening = this.followed === '';
    return {
      id: exercise.draftId,
      draft: isOpening ? draftStore.getState().get(exercise.draftId) : undefined,
    };
  }

  setExercise(exercise: ExerciseContext | null): void {
    this.cancelCheck();
    this.followed = '';
    this.replayed = null;
    this.store.setState({ exercise, checked: null, side: 'network' });
    if (exercise) this.follow(this.controller.state.document.scenario);
  }

  edit(source: string): void {
    if (source === this.state.source) return;
    this.store.setState({ source, error: null });
    this.isTextUnsaved = false;
    this.save();
  }

  /** Replaces the text without saving it, so that the draft is kept until the user edits this one. */
  show(source: string): void {
    this.store.setState({ source, error: null });
    this.isTextUnsaved = true;
  }

  /** Runs a starter in its own scenario. */
  startFrom(starter: Starter): Promise<boolean> {
    this.load({ ...starter, base: starter.source });
    this.store.setState({ checked: null, side: 'network' });
    return this.run(starter);
  }

  /** Runs the source in another role, in a scenario that has that role. */
  runAs(family: ProgramFamily): Promise<boolean> {
    this.store.setState({ family, checked: null });
    this.save();
    return this.run();
  }

  openDraft(id: string, draft: Draft): void {
    this.load(draft, id);
  }

  /** Resolves to false if the program could not start. The current run then continues. */
  async run(starter = this.findNeededStarter()): Promise<boolean> {
    const { controller } = this;
    const { family, source } = this.state;
    const program = { family, source };
    const followed = this.followed;
    try {
      const catalog = await addProgram(controller.state.catalog, program);
      controller.store.setState({ catalog });
      const document = starter
        ? starterDocument(catalog, starter, program)
        : reviseProgram(catalog, controller.state.document, currentSettings(controller.state), program);
      // A counterexample's timeline ends just after its violation, before a fix could show its effect.
      if (this.isReplaying) document.view = { ...document.view, duration: undefined };
      this.followed = programKey(family, source);
      await controller.open(document, { isRevision: !starter, play: !prefersReducedMotion() });
      this.base = source;
      if (draftStore.getState().has(this.draftId) && !this.isTextUnsaved) this.save();
      this.store.setState({ error: null });
      return true;
    } catch (error) {
      this.followed = followed;
      this.store.setState({ error: errorText(error).replace(`${family}.source: `, '') });
      return false;
    }
  }

  /** Runs the source in the editor, and checks it. */
  async check(): Promise<void> {
    this.cancelCheck();
    this.checking = new AbortController();
    const { signal } = this.checking;
    const { family, source, exercise } = this.state;
    this.store.setState({ progress: { done: 0, total: 0, isShrinking: false }, checked: null });
    try {
      const isRunning = this.controller.state.document.scenario[family]?.source === source;
      const hasStarted = isRunning || (await this.run());
      if (!hasStarted || signal.aborted) return;
      const request = this.checkRequest({ family, source }, exercise);
      const report = await checkInWorkers(
        request,
        (progress) => signal.aborted || this.store.setState({ progress }),
        signal,
      );
      this.store.setState({ checked: { request, source, report }, error: null });
      if (!report.passed) return;
      exercise?.onSolved(request.scenario);
      // Further faults may hit the fixed program in that run, and make it look as if it still failed.
      if (this.isReplaying) await this.leaveReplay();
    } catch (error) {
      if (!signal.aborted) this.store.setState({ error: errorText(error) });
    } finally {
      if (!signal.aborted) this.store.setState({ progress: null });
    }
  }

  /** A check of the running program in the original scenario: the exercise's, or that from before a counterexample. */
  private checkRequest(program: Program, exercise: ExerciseContext | null): CheckRequest {
    const { state } = this.controller;
    const { family } = program;
    const settings = currentSettings(state);
    const base = this.original === state.document ? settings : this.original.scenario;
    return {
      scenario: withProgram(state.catalog, { ...base, [family]: settings[family] }, program),
      settings: (exercise?.document ?? state.document).view.check ?? {},
    };
  }

  cancelCheck(): void {
    this.checking.abort();
    this.store.setState({ progress: null });
  }

  /** Opens a counterexample of the latest check. Edits that were made since stay in the editor. */
  async replay(counterexample: Counterexample): Promise<void> {
    const { controller, original } = this;
    const { checked, family } = this.state;
    if (!checked) return;
    const { scenario } = counterexample;
    const document = counterexampleDocument(
      counterexample,
      checked.request.settings,
      controller.state.document.view,
    );
    this.followed = programKey(family, checked.source);
    this.replayed = { scenario, original: { ...original, scenario: checked.request.scenario } };
    await controller.open(document);
    const showsMessages = family === 'protocol' && scenario.agents <= MAX_AGENTS_IN_SEQUENCE;
    this.store.setState({ side: showsMessages ? 'sequence' : 'network' });
  }

  /** Returns from a counterexample to the scenario that was checked, with the program that is running now. */
  leaveReplay(): Promise<void> {
    const { controller, original } = this;
    const { family } = this.state;
    const { scenario, view } = controller.state.document;
    this.replayed = null;
    this.store.setState({ side: 'network' });
    return controller.open({
      ...original,
      scenario: { ...original.scenario, [family]: scenario[family] },
      commands: [],
      view: { ...original.view, main: 'code', controls: view.controls, check: view.check, time: undefined },
    });
  }

  get isReplaying(): boolean {
    const { scenario } = this.controller.state.document;
    return (
      this.replayed !== null &&
      isSameValue(withoutPrograms(this.replayed.scenario), withoutPrograms(scenario))
    );
  }

  /** The text in the editor, if it is the user's and the scenario on screen does not contain it. */
  get unrunSource(): string | null {
    const { scenario } = this.controller.state.document;
    const { family, source } = this.state;
    const { program, key } = this.findProgram(scenario, family);
    return key === this.followed && source !== program.source ? source : null;
  }

  /** Runs the edits if they are a new version of the running program. Resolves to whether they are running. */
  async runEdits(): Promise<boolean> {
    const running = programsOf(this.controller.state.document.scenario);
    return running.some(({ family }) => family === this.state.family) && (await this.run());
  }

  /** The running program, or else the starter that resembles the built-in module. */
  private findProgram(scenario: Scenario, family: ProgramFamily): { program: Program; key: string } {
    const programs = programsOf(scenario);
    const running = programs.find((one) => one.family === family) ?? programs.at(0);
    const program = running ?? this.suggestStarter();
    return { program, key: programKey(program.family, running?.source ?? this.suggestStarter().id) };
  }

  /** Shows what another tab types into the same draft, so that the next keystroke here does not overwrite it. */
  private syncWithOtherTabs(drafts: ReadonlyMap<string, Draft>, previous: ReadonlyMap<string, Draft>): void {
    const draft = drafts.get(this.draftId);
    if (!draft || draft === previous.get(this.draftId) || draft.source === this.state.source) return;
    this.isTextUnsaved = false;
    this.store.setState({ family: draft.family, source: draft.source, error: null });
  }

  private suggestStarter(family?: ProgramFamily): Starter {
    const { scenario } = this.controller.state.document;
    const wanted = family ?? editableFamily(scenario);
    const candidates = starters.filter((one) => one.family === wanted);
    return candidates.find(({ id }) => id === findStarterId(scenario)) ?? candidates[0];
  }

  /** The starter whose scenario must replace the current one, because that has no place for the program. */
  findNeededStarter(): Starter | undefined {
    const { family } = this.state;
    const { scenario } = this.controller.state.document;
    if (programsOf(scenario).some((one) => one.family === family)) return undefined;
    const starter = this.suggestStarter(family);
    const fits =
      scenario.environment.id === starter.scenario.environment.id && family === editableFamily(scenario);
    if (fits) return undefined;
    // The blank protocol's agents are all linked, which suits most programs.
    return family === 'protocol' && starter.id !== findStarterId(scenario) ? blankStarter : starter;
  }

  private load({ family, source, base }: Omit<Draft, 'savedAt'>, id = Date.now().toString(36)): void {
    this.draftId = id;
    this.base = base;
    if (!this.state.exercise && draftStore.getState().has(id)) rememberDraft(id, base);
    this.store.setState({ family, source, error: null });
  }

  private save(): void {
    const { family, source } = this.state;
    saveDraft(this.draftId, { family, source, base: this.base });
    if (!this.state.exercise) rememberDraft(this.draftId, this.base);
  }
}

export function getCodeEditor(controller: PlaygroundController): CodeEditor {
  const opened = editors.get(controller);
  const editor = opened instanceof CodeEditor ? opened : new CodeEditor(controller);
  editors.set(controller, editor);
  return editor;
}
