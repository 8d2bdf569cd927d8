import { createStore } from 'zustand/vanilla';
import { counterexampleDocument } from '../../../../content/documents/counterexample.ts';
import type { PlaygroundDocument } from '../../../../content/documents/document.ts';
import { type Program, type ProgramFamily, programsOf } from '../../../../engine/contract/program.ts';
import type { Scenario } from '../../../../engine/contract/scenario.ts';
import { errorText } from '../../../../engine/contract/values.ts';
import type { CheckProgress, CheckReport, CheckRequest, Counterexample } from '../../../../programs/check.ts';
import type { Starter } from '../../../../programs/starters.ts';
import type { PlaygroundController } from '../../store/controller.ts';
import { isSameValue } from '../../store/parameters.ts';
import { addProgram } from '../../store/programCatalog.ts';
import { currentSettings } from '../../store/state.ts';
import { prefersReducedMotion } from '../../../common/store/motion.ts';
import { checkInWorkers } from './checkPool.ts';
import { type Draft, draftStore, findDraft } from './drafts.ts';
import { editors } from './editors.ts';
import { EditorText } from './editorText.ts';
import { reviseProgram, starterDocument, withProgram } from './programRun.ts';
import { findReplacingStarter, suggestStarter } from './starterChoice.ts';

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
  /** Set while a check is running. */
  progress: CheckProgress | null;
  /** The latest finished check, with the source that it examined. */
  checked: { request: CheckRequest; source: string; report: CheckReport } | null;
  /** What is beside the editor. */
  side: 'network' | 'sequence' | 'environment' | 'help';
}

/** Counterexamples with more agents are easier to follow in the network view. */
const MAX_AGENTS_IN_SEQUENCE = 8;

/** Identifies a program by its source, or a built-in module by the id of the starter that resembles it. */
const programKey = (family: ProgramFamily, sourceOrId: string): string => `${family} ${sourceOrId}`;

/** The scenario's program, preferably that of `family`. Without any, the starter that resembles its built-in module. */
function findProgram(scenario: Scenario, family: ProgramFamily): { program: Program; key: string } {
  const programs = programsOf(scenario);
  const running = programs.find((one) => one.family === family) ?? programs.at(0);
  if (running) return { program: running, key: programKey(running.family, running.source) };
  const starter = suggestStarter(scenario);
  return { program: starter, key: programKey(starter.family, starter.id) };
}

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
  private readonly text = new EditorText(this.store);
  /** The `programKey` of the running program that the text is a version of. Null until the editor is filled. */
  private runningKey: string | null = null;
  private checking = new AbortController();
  /** The scenario of the counterexample that was last replayed, and the document whose check found it. */
  private replayed: { scenario: Scenario; original: PlaygroundDocument } | null = null;

  constructor(controller: PlaygroundController) {
    this.controller = controller;
  }

  get state(): CodeState {
    return this.store.getState();
  }

  private get scenarioOnScreen(): Scenario {
    return this.controller.state.document.scenario;
  }

  // The text.

  /** Fills the editor when another program or module has started, with the user's draft of it if there is one. */
  follow(scenario: Scenario, family = this.state.family): void {
    const { program, key } = findProgram(scenario, family);
    if (key === this.runningKey) return;
    const { id, draft } = this.findDraftOf(program);
    this.runningKey = key;
    this.text.load({ ...(draft ?? program), base: program.source }, id);
  }

  /** An exercise always saves under its own id, but restores its draft only when it opens. */
  private findDraftOf(program: Program): { id?: string; draft?: Draft } {
    const { exercise } = this.state;
    if (!exercise) {
      const [id, draft] = findDraft(program.source) ?? [];
      return { id, draft };
    }
    const isOpening = this.runningKey === null;
    return {
      id: exercise.draftId,
      draft: isOpening ? draftStore.getState().get(exercise.draftId) : undefined,
    };
  }

  setExercise(exercise: ExerciseContext | null): void {
    this.cancelCheck();
    this.runningKey = null;
    this.replayed = null;
    this.store.setState({ exercise, checked: null, side: 'network' });
    if (exercise) this.follow(this.scenarioOnScreen);
  }

  edit(source: string): void {
    this.text.edit(source);
  }

  /** Replaces the text without saving it, so that the draft is kept until the user edits this one. */
  show(source: string): void {
    this.text.showWithoutSaving(source);
  }

  openDraft(id: string, draft: Draft): void {
    this.text.load(draft, id);
  }

  /** The text in the editor, if it is the user's and the scenario on screen does not contain it. */
  get unrunSource(): string | null {
    const { family, source } = this.state;
    const { program, key } = findProgram(this.scenarioOnScreen, family);
    return key === this.runningKey && source !== program.source ? source : null;
  }

  // Running it.

  /** Runs a starter in its own scenario. */
  startFrom(starter: Starter): Promise<boolean> {
    this.text.load({ ...starter, base: starter.source });
    this.store.setState({ checked: null, side: 'network' });
    return this.run(starter);
  }

  /** Runs the source as another kind of module, such as a learner, in a scenario that has that kind. */
  runAs(family: ProgramFamily): Promise<boolean> {
    this.store.setState({ family, checked: null });
    this.text.save();
    return this.run();
  }

  /** Resolves to false if the program could not start. The current run then continues. */
  async run(starter = this.findNeededStarter()): Promise<boolean> {
    const { controller } = this;
    const { family, source } = this.state;
    const program = { family, source };
    const previousKey = this.runningKey;
    try {
      const catalog = await addProgram(controller.state.catalog, program);
      controller.store.setState({ catalog });
      const document = starter
        ? starterDocument(catalog, starter, program)
        : reviseProgram(catalog, controller.state.document, currentSettings(controller.state), program);
      // A counterexample's timeline ends just after its violation, before a fix could show its effect.
      if (this.isReplaying) document.view = { ...document.view, duration: undefined };
      // Set first, so that `follow` does not replace the text when the new document opens.
      this.runningKey = programKey(family, source);
      await controller.open(document, { isRevision: !starter, play: !prefersReducedMotion() });
      this.text.markAsRun(source);
      this.store.setState({ error: null });
      return true;
    } catch (error) {
      this.runningKey = previousKey;
      this.store.setState({ error: errorText(error).replace(`${family}.source: `, '') });
      return false;
    }
  }

  /** Runs the edits if they are a new version of the running program. Resolves to whether they are running. */
  async runEdits(): Promise<boolean> {
    const running = programsOf(this.scenarioOnScreen);
    return running.some(({ family }) => family === this.state.family) && (await this.run());
  }

  /** The starter whose scenario must replace the current one, because that has no place for the program. */
  findNeededStarter(): Starter | undefined {
    return findReplacingStarter(this.scenarioOnScreen, this.state.family);
  }

  // Checking it, and replaying counterexamples.

  /** The document that Check examines. During a replay, that is still the one in which the counterexample was found. */
  private get documentToCheck(): PlaygroundDocument {
    const beforeReplay = this.isReplaying ? this.replayed?.original : undefined;
    return this.state.exercise?.document ?? beforeReplay ?? this.controller.state.document;
  }

  /** Runs the source in the editor, and checks it. */
  async check(): Promise<void> {
    this.cancelCheck();
    this.checking = new AbortController();
    const { signal } = this.checking;
    const { family, source, exercise } = this.state;
    this.store.setState({ progress: { done: 0, total: 0, isShrinking: false }, checked: null });
    try {
      const isRunning = this.scenarioOnScreen[family]?.source === source;
      const hasStarted = isRunning || (await this.run());
      if (!hasStarted || signal.aborted) return;
      const request = this.checkRequest({ family, source }, exercise);
      const report = await checkInWorkers(
        request,
        (progress) => {
          if (!signal.aborted) this.store.setState({ progress });
        },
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

  /** A check of the program, with the current values of its sliders, in the scenario of `documentToCheck`. */
  private checkRequest(program: Program, exercise: ExerciseContext | null): CheckRequest {
    const { state } = this.controller;
    const { family } = program;
    const settings = currentSettings(state);
    const base = this.documentToCheck === state.document ? settings : this.documentToCheck.scenario;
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
    const { controller, documentToCheck: original } = this;
    const { checked, family } = this.state;
    if (!checked) return;
    const { scenario } = counterexample;
    const document = counterexampleDocument(
      counterexample,
      checked.request.settings,
      controller.state.document.view,
    );
    this.runningKey = programKey(family, checked.source);
    this.replayed = { scenario, original: { ...original, scenario: checked.request.scenario } };
    await controller.open(document);
    const showsMessages = family === 'protocol' && scenario.agents <= MAX_AGENTS_IN_SEQUENCE;
    this.store.setState({ side: showsMessages ? 'sequence' : 'network' });
  }

  /** Returns from a counterexample to the scenario that was checked, with the program that is running now. */
  leaveReplay(): Promise<void> {
    const { controller, documentToCheck: original } = this;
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

  /** Whether the scenario on screen is still the counterexample's. Its program may have been edited since. */
  get isReplaying(): boolean {
    if (!this.replayed) return false;
    return isSameValue(withoutPrograms(this.replayed.scenario), withoutPrograms(this.scenarioOnScreen));
  }
}

export function getCodeEditor(controller: PlaygroundController): CodeEditor {
  const opened = editors.get(controller);
  const editor = opened instanceof CodeEditor ? opened : new CodeEditor(controller);
  editors.set(controller, editor);
  return editor;
}
