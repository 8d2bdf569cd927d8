import type { StoreApi } from 'zustand/vanilla';
import { counterexampleDocument } from '../../../../document/links/counterexample.ts';
import type { PlaygroundDocument } from '../../../../content/schema/document.ts';
import { type Program, programsOf } from '../../../../engine/contract/program.ts';
import type { Scenario } from '../../../../engine/contract/scenario.ts';
import { errorText } from '../../../../engine/contract/values.ts';
import type { CheckRequest, Counterexample } from '../../../../programs/check.ts';
import type { PlaygroundController } from '../../store/controller.ts';
import { isSameValue } from '../../../../document/parameters.ts';
import { currentSettings } from '../../store/state.ts';
import { checkInWorkers } from './checkPool.ts';
import type { CodeState, ExerciseContext } from './codeState.ts';
import { withProgram } from './programRun.ts';

/** What the checker needs from its `CodeEditor`. */
interface Editor {
  readonly store: StoreApi<CodeState>;
  run(): Promise<boolean>;
  keepTextFor(program: Program): void;
}

/** Counterexamples with more agents are easier to follow in the network view. */
const MAX_AGENTS_IN_SEQUENCE = 8;

function withoutPrograms(scenario: Scenario): Partial<Scenario> {
  const rest: Partial<Scenario> = { ...scenario };
  for (const { family } of programsOf(scenario)) delete rest[family];
  return rest;
}

/**
 * Checks the program in the Code tab. A check that fails gives a counterexample: a run in which the program violates
 * a property. Replaying it puts that run on screen in place of the scenario that was checked.
 */
export class CodeChecker {
  private readonly controller: PlaygroundController;
  private readonly editor: Editor;
  private readonly store: StoreApi<CodeState>;
  private checking = new AbortController();
  /** The document whose check found the counterexample that was last replayed. A reload leaves only its scenario. */
  private original: PlaygroundDocument | null = null;

  constructor(controller: PlaygroundController, editor: Editor) {
    this.controller = controller;
    this.editor = editor;
    this.store = editor.store;
  }

  private get state(): CodeState {
    return this.store.getState();
  }

  private get scenarioOnScreen(): Scenario {
    return this.controller.state.document.scenario;
  }

  /** The document that Check examines. During a replay, that is still the one in which the counterexample was found. */
  private get documentToCheck(): PlaygroundDocument {
    const { document } = this.controller.state;
    const { exercise } = this.state;
    if (exercise || !this.isReplaying) return exercise?.document ?? document;
    const { scenario, view } = document;
    const rebuilt = { ...document, pinned: [], view: { ...view, duration: undefined } };
    const programs = Object.fromEntries(programsOf(scenario).map(({ family }) => [family, scenario[family]]));
    return {
      ...(this.original ?? rebuilt),
      scenario: { ...programs, ...view.counterexample?.checked } as Scenario,
    };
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
      const hasStarted = isRunning || (await this.editor.run());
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
    const { documentToCheck } = this;
    const liveScenario = currentSettings(state);
    // Changes made during the run belong to the document on screen. Any other gets only the program's own sliders.
    const isCheckingDocumentOnScreen = documentToCheck === state.document;
    const base = isCheckingDocumentOnScreen ? liveScenario : documentToCheck.scenario;
    const scenario = { ...base, [family]: liveScenario[family] };
    const { view } = exercise?.document ?? state.document;
    return { scenario: withProgram(state.catalog, scenario, program), settings: view.check ?? {} };
  }

  cancelCheck(): void {
    this.checking.abort();
    this.store.setState({ progress: null });
  }

  /** Cancels any check, and forgets the document that was checked. */
  reset(): void {
    this.cancelCheck();
    this.original = null;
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
    this.editor.keepTextFor({ family, source: checked.source });
    this.original = original;
    document.view.counterexample = {
      found: withoutPrograms(scenario),
      checked: withoutPrograms(checked.request.scenario),
    };
    await controller.open(document);
    const showsMessages = family === 'protocol' && scenario.agents <= MAX_AGENTS_IN_SEQUENCE;
    this.store.setState({ side: showsMessages ? 'sequence' : 'network' });
  }

  /** Returns from a counterexample to the scenario that was checked, with the program that is running now. */
  leaveReplay(): Promise<void> {
    const { controller, documentToCheck: original } = this;
    const { family } = this.state;
    const { scenario, view } = controller.state.document;
    this.original = null;
    this.store.setState({ side: 'network' });
    return controller.open({
      ...original,
      scenario: { ...original.scenario, [family]: scenario[family] },
      commands: [],
      view: {
        ...original.view,
        main: 'code',
        controls: view.controls,
        check: view.check,
        time: undefined,
        counterexample: undefined,
      },
    });
  }

  /** Whether the scenario on screen is still the counterexample's. Its program may have been edited since. */
  get isReplaying(): boolean {
    const { view, scenario } = this.controller.state.document;
    return isSameValue(view.counterexample?.found, withoutPrograms(scenario));
  }
}
