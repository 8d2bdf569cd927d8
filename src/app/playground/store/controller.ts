import { createStore } from 'zustand/vanilla';
import type { PlaygroundDocument, ViewSettings } from '../../../content/documents/document.ts';
import { type Command, namesMessage } from '../../../engine/contract/command.ts';
import type { Value } from '../../../engine/contract/params.ts';
import type { Scenario } from '../../../engine/contract/scenario.ts';
import type { LiveCommand } from '../../../engine/contract/session.ts';
import { followAgent } from '../../session/agentNames.ts';
import { openSession } from '../../session/client.ts';
import { type ClockStatus, PlaybackClock } from '../../session/clock.ts';
import type { LiveSession } from '../../session/liveSession.ts';
import { announce } from '../../common/store/announce.ts';
import { prefersReducedMotion } from '../../common/store/motion.ts';
import { BackgroundRuns } from './backgroundRuns.ts';
import { carryCommands, describeLostActions } from './carriedCommands.ts';
import { commandsWithout } from './differences.ts';
import { clearError, showError } from '../../common/store/errors.ts';
import { UndoHistory } from './history.ts';
import { KeyEvents } from './keyEvents.ts';
import { followCommands } from './linkedRuns.ts';
import { findParameter, isSameValue, withLiveValues, withValue } from './parameters.ts';
import { initialHorizon, learningPace } from './presentation.ts';
import { keepAsPrevious } from './previousRun.ts';
import { completeCatalog } from './programCatalog.ts';
import { reviseDocument } from './revise.ts';
import { currentSettings, initialState, type PlaygroundState, type Report } from './state.ts';

/** What a document started from: itself before any change, and which settings of a demo the user had chosen. */
type Origin = Pick<PlaygroundState, 'opened' | 'chosen'>;

const hasPendingCommands = ({ pendingCommands }: PlaygroundState): boolean => pendingCommands.length > 0;

export interface OpenOptions {
  /** Default: play, unless the document names a time or the user prefers reduced motion. */
  play?: boolean;
  time?: number;
  /** Keeps the speed, a pause and the selected agent, as for a variation of the current run. */
  isRevision?: boolean;
  /** Default: the document itself, or for a revision what the current one started from. */
  origin?: Origin;
  /** The control that made the change, so that a drag is one undo step. False records no step. */
  undo?: string | false;
  report?: Report | null;
  /** The commands before a restart. With it, invalid commands are left out, and a notice counts the losses. */
  carriedFrom?: readonly Command[];
}

/**
 * One Playground: its document, the session that runs it, the clock and the undo history. It never touches the URL.
 * While a document is being opened it is the state's `draft`, and further edits build on that.
 */
export class PlaygroundController {
  readonly store = createStore<PlaygroundState>(() => initialState);
  readonly clock = new PlaybackClock();
  readonly background = new BackgroundRuns();
  readonly keyEvents = new KeyEvents(this.clock, () => this.state.session?.data.recording.notes ?? []);
  private readonly history = new UndoHistory<{
    document: PlaygroundDocument;
    time: number;
    origin: Origin;
  }>();
  /** Settles when the last choice in the queue has finished. Null while the queue is empty. */
  private moduleChoice: Promise<unknown> | null = null;
  /** The commands that were given to the running simulation, as opposed to scheduled or opened with it. */
  private liveCommands: Command[] = [];
  /** The actions that the session has yet to accept, each with the time at which it was given. */
  private readonly unacceptedActions = new Set<Command>();
  private request = new AbortController();
  private releaseSession: (() => void) | null = null;

  constructor() {
    this.clock.status.subscribe((status, previous) => this.followClock(status, previous));
    this.store.subscribe(({ catalog, session, document, horizon }, previous) => {
      if (!session) this.background.close();
      else if (!previous.session || document !== previous.document || horizon !== previous.horizon)
        this.background.update(catalog, document, horizon);
    });
  }

  get state(): PlaygroundState {
    return this.store.getState();
  }

  /** Cancels whatever is being loaded or opened, since the user has asked for something else. */
  beginRequest(): AbortSignal {
    this.request.abort();
    this.request = new AbortController();
    this.store.setState({ draft: null, loading: false });
    return this.request.signal;
  }

  /** Runs module choices in order. Later edits wait for them, because they build on the result. */
  queueChoice(choose: () => Promise<void>): Promise<void> {
    const result = this.moduleChoice?.then(choose) ?? choose();
    const settled = Promise.allSettled([result]).then(() => {
      if (this.moduleChoice === settled) this.moduleChoice = null;
    });
    this.moduleChoice = settled;
    return result;
  }

  /** Runs a document. Rejects if it is invalid, and the current run then continues. */
  async open(document: PlaygroundDocument, options: OpenOptions = {}): Promise<void> {
    const signal = this.beginRequest();
    const { scenario, commands } = document;
    const { carriedFrom } = options;
    this.store.setState({ draft: document });
    try {
      const [catalog, session] = await Promise.all([
        completeCatalog(this.state.catalog, [document, ...document.pinned]),
        openSession({ scenario, commands }, { signal, skipsInvalidCommands: carriedFrom !== undefined }),
      ]);
      if (signal.aborted) return session.close();
      this.store.setState({ catalog });
      // The view or the pinned runs of the draft may have been edited while the session opened.
      const opened = this.state.draft ?? document;
      if (!carriedFrom) return this.adopt(session, opened, options);
      // The session has dropped the commands that the new scenario does not allow.
      const valid = session.data.commands;
      const lines = [...(options.report?.lines ?? []), ...describeLostActions(carriedFrom, valid)];
      const pinned = followCommands(catalog, opened, valid);
      const report = lines.length > 0 ? { lines } : null;
      this.adopt(session, { ...opened, commands: valid, pinned }, { ...options, report });
    } catch (error) {
      if (signal.aborted) return;
      this.store.setState({ draft: null });
      throw error;
    }
  }

  /** Starts again with another scenario. Actions stay on the timeline if they are still valid. */
  restart(scenario: Scenario, options: OpenOptions = {}): Promise<void> {
    const { catalog, draft, document, appliedCommands } = this.state;
    const unaccepted = [...this.unacceptedActions];
    this.liveCommands.push(...unaccepted);
    const given = [...document.commands, ...unaccepted];
    const source = draft ?? {
      ...document,
      commands: given,
      pinned: unaccepted.length > 0 ? followCommands(catalog, document, given) : document.pinned,
    };
    const commands = carryCommands(source, scenario, draft ? 0 : appliedCommands).sort(
      (a, b) => a.time - b.time,
    );
    const revised = reviseDocument(catalog, source, scenario, commands);
    return this.open(revised, { isRevision: true, ...options, carriedFrom: given });
  }

  /** Goes back to time 0 and takes back the live actions. Scheduled ones, the sliders' values and grid edits stay. */
  reset(): Promise<void> {
    const { catalog, draft, document, appliedCommands, pendingCommands } = this.state;
    const source = draft ?? document;
    const scheduled = commandsWithout(source.commands, this.liveCommands);
    // The playhead belongs to the outgoing run, so none of a draft's commands has been applied.
    const elapsed = source.commands.slice(0, draft ? 0 : appliedCommands);
    const appliedLive = commandsWithout(elapsed, scheduled);
    const scenario = withLiveValues(source.scenario, [...appliedLive, ...pendingCommands]);
    const revised = reviseDocument(catalog, source, scenario, scheduled);
    const gridEdits = appliedLive.filter((one) => one.do === 'place').map((one) => ({ ...one, time: 0 }));
    const commands = [...scheduled, ...gridEdits].sort((a, b) => a.time - b.time);
    const pinned = followCommands(catalog, revised, commands);
    return this.open({ ...revised, commands, pinned }, { isRevision: true, time: 0 });
  }

  /** Changes a live parameter in the running simulation. Any other change, or one at the start or end, restarts it. */
  async setParameter(path: string, value: Value): Promise<void> {
    if (this.moduleChoice) await this.moduleChoice;
    const { catalog, draft } = this.state;
    const settings = currentSettings(this.state);
    const isLive = findParameter(catalog, settings, path)?.param.live;
    const isUnderWay = !draft && this.clock.time > 0 && !this.isAtEnd;
    if (isLive && isUnderWay) return this.send({ do: 'set', path, value });
    return this.restart(withValue(settings, path, value), { undo: path });
  }

  /** Applies a command at the clock's time. */
  send(command: LiveCommand): Promise<void> {
    return this.sendAll([command], command.path);
  }

  /**
   * Applies commands in order, as one undo step. Quick changes of the same `control` share a step. During a restart,
   * they wait for the new run.
   */
  async sendAll(commands: readonly LiveCommand[], control?: string): Promise<void> {
    if (commands.length === 0) return;
    const before = this.state;
    while (this.state.draft)
      await new Promise<void>((resolve) => this.waitWhile(({ draft }) => draft !== null, resolve));
    const { session, opened, pendingCommands } = this.state;
    if (!session) return;
    if (session !== before.session && (opened !== before.opened || commands.some(namesMessage)))
      throw new Error('The action was not applied, because the run has changed.');
    const wasAtEnd = this.isAtEnd;
    this.recordUndoStep(control);
    this.store.setState({ pendingCommands: [...pendingCommands, ...commands] });
    try {
      await Promise.all(commands.map((command) => this.deliver(session, command)));
      if (wasAtEnd && !session.data.finished && !prefersReducedMotion()) this.clock.play();
    } finally {
      this.store.setState((state) => ({
        pendingCommands: state.pendingCommands.filter((other) => !commands.includes(other)),
      }));
    }
  }

  /**
   * Calls `act` once, from within the next change of the state after which `isBusy` is false. Returns a function that
   * cancels the wait.
   */
  waitWhile(isBusy: (state: PlaygroundState) => boolean, act: () => void): () => void {
    const unsubscribe = this.store.subscribe((state) => {
      if (isBusy(state)) return;
      unsubscribe();
      act();
    });
    return unsubscribe;
  }

  /** Calls `act` once the document has the commands that are under way, unless the run is closed first. */
  afterCommands(act: () => void): void {
    if (!hasPendingCommands(this.state)) return act();
    this.waitWhile(hasPendingCommands, () => {
      // Whatever changed the store finishes first.
      if (this.state.session) queueMicrotask(act);
    });
  }

  setView(patch: Partial<ViewSettings>): void {
    this.amend((document) => ({ ...document, view: { ...document.view, ...patch } }));
  }

  editPinned(edit: (document: PlaygroundDocument) => PlaygroundDocument['pinned']): void {
    this.recordUndoStep();
    this.amend((document) => ({ ...document, pinned: edit(document) }));
  }

  readonly select = (selection: PlaygroundState['selection']): void => {
    this.store.setState({ selection });
    if (selection?.kind === 'agent') this.state.session?.focus(selection.agent);
  };

  moveInHistory(direction: 'undo' | 'redo'): void {
    if (hasPendingCommands(this.state)) return this.afterCommands(() => this.moveInHistory(direction));
    const { document, draft } = this.state;
    const current = { document: draft ?? document, time: this.clock.time, origin: this.origin };
    const entry = this.history.move(direction, current);
    if (!entry) return;
    announce(direction === 'undo' ? 'Undone.' : 'Redone.');
    this.store.setState(this.history.status);
    const isSameRun =
      entry.document.scenario === document.scenario && entry.document.commands === document.commands;
    // Only the pinned runs differ, so the simulation can continue.
    if (!draft && isSameRun) return this.amend(() => ({ ...entry.document, view: document.view }));
    const { playing } = this.clock.status.getState();
    const { time, origin } = entry;
    this.open(entry.document, { undo: false, isRevision: true, play: playing, time, origin }).catch(
      showError,
    );
  }

  /** Stops the simulation and frees its memory. `open` can be called again. */
  close(): void {
    this.beginRequest();
    this.releaseSession?.();
    this.releaseSession = null;
    this.clock.pause();
    this.store.setState({ session: null });
  }

  private get origin(): Origin {
    return { opened: this.state.opened, chosen: this.state.chosen };
  }

  private get isAtEnd(): boolean {
    return this.state.reachedDuration || this.clock.status.getState().ended;
  }

  private deliver(session: LiveSession, command: LiveCommand): Promise<void> {
    const given = { ...command, time: this.clock.time };
    // A slider's value reaches a restart through `currentSettings`.
    if (command.do !== 'set') this.unacceptedActions.add(given);
    return session.command(command).finally(() => this.unacceptedActions.delete(given));
  }

  /** Applies a change that needs no restart. */
  private amend(change: (document: PlaygroundDocument) => PlaygroundDocument): void {
    this.store.setState(({ document, draft }) => ({
      document: change(document),
      draft: draft && change(draft),
    }));
  }

  private recordUndoStep(control?: string): void {
    if (!this.state.session) return;
    this.history.push({ document: this.state.document, time: this.clock.time, origin: this.origin }, control);
    this.store.setState(this.history.status);
  }

  /** Replaces the running session with a newly opened one, and sets the clock, the selection and the undo history. */
  private adopt(session: LiveSession, document: PlaygroundDocument, options: OpenOptions): void {
    const { clock } = this;
    const { view } = document;
    const { isRevision } = options;

    // These read the outgoing session and clock, so they come first.
    const pace = this.choosePace(session, document);
    const agent = this.chooseAgent(session, view, options);
    const shouldPlay = options.play ?? this.playsByDefault(view, options);
    if (options.undo !== false) this.recordUndoStep(options.undo);
    const previousRun = isRevision ? this.keepOutgoingRun(document) : null;

    clearError();
    this.unacceptedActions.clear();
    this.releaseSession?.();
    clock.pause();
    void clock.seek(0);
    clock.setPace(pace);
    if (!isRevision) {
      clock.setSpeed(view.speed ?? 1);
      this.liveCommands = [];
    }

    const defaultOrigin = isRevision ? this.origin : { opened: document, chosen: null };
    const keptImport = isRevision ? this.state.lastImport : null;
    this.store.setState({
      document,
      session,
      previousRun,
      ...(options.origin ?? defaultOrigin),
      draft: null,
      pendingCommands: [],
      reachedDuration: false,
      horizon: initialHorizon(view, pace),
      report: options.report ?? null,
      lastImport: options.report?.request ?? keptImport,
    });
    this.connect(session);
    this.select(agent !== undefined && agent < session.data.n ? { kind: 'agent', agent } : null);
    void clock.seek(options.time ?? view.time ?? view.start ?? 0);
    this.keyEvents.pauseAtNext(view.pauseAt);
    if (shouldPlay) clock.play();
  }

  /** Simulated seconds per second of playback at 1×. */
  private choosePace({ data: { recording } }: LiveSession, { view, scenario }: PlaygroundDocument): number {
    return (
      view.pace ?? learningPace(this.state.catalog, recording.scenario ?? scenario) ?? recording.pace ?? 1
    );
  }

  /** The agent to select in a new session. A revision keeps the selected one, whose index may have changed. */
  private chooseAgent(
    session: LiveSession,
    view: ViewSettings,
    { isRevision }: OpenOptions,
  ): number | undefined {
    const { selection, session: outgoing } = this.state;
    if (!isRevision || !outgoing || selection?.kind !== 'agent') return view.agent;
    return followAgent(outgoing.data, session.data, selection.agent);
  }

  /** A revision stays paused if the user paused it, but not if it only stopped at its end. */
  private playsByDefault(view: ViewSettings, { isRevision }: OpenOptions): boolean {
    const mayStart = view.time === undefined && !prefersReducedMotion();
    if (!isRevision) return mayStart;
    return this.clock.status.getState().playing || (this.isAtEnd && mayStart);
  }

  /** The run that charts show behind its revision. Runs in different environments cannot be compared. */
  private keepOutgoingRun(revised: PlaygroundDocument): PlaygroundState['previousRun'] {
    if (this.state.document.scenario.environment.id !== revised.scenario.environment.id) return null;
    const seeds = this.background.store.getState().runs.at(0)?.seeds ?? [];
    return keepAsPrevious(this.state, seeds, this.state.previousRun);
  }

  /** Lets the clock drive a session, and copies the commands that the session accepts into the document. */
  private connect(session: LiveSession): void {
    let { commands } = session.data;
    const detach = this.clock.attach(session);
    const unsubscribe = session.subscribe(() => {
      const previous = commands;
      commands = session.data.commands;
      if (isSameValue(previous, commands)) return;
      const { catalog, document } = this.state;
      this.liveCommands.push(...commandsWithout(commands, previous));
      this.store.setState({
        document: { ...document, commands, pinned: followCommands(catalog, document, commands) },
      });
      this.countAppliedCommands();
    });
    this.releaseSession = () => {
      unsubscribe();
      detach();
      session.close();
    };
  }

  private countAppliedCommands(): void {
    const appliedCommands =
      this.state.document.commands.findLastIndex(({ time }) => time <= this.clock.time) + 1;
    if (appliedCommands !== this.state.appliedCommands) this.store.setState({ appliedCommands });
  }

  /** Pauses at the document's duration, and doubles the timeline when the playhead passes its end. */
  private followClock({ time, playing }: ClockStatus, previous: ClockStatus): void {
    const { document, horizon, reachedDuration } = this.state;
    const { duration = Infinity } = document.view;
    this.countAppliedCommands();
    // `horizon` is the end of the timeline. Once it has grown past the duration, playback does not stop there.
    if (playing && previous.time < duration && time >= duration && horizon === duration) {
      // Set first, so that pausing does not report the overshoot and stretch the axes.
      this.clock.time = duration;
      this.clock.pause();
      this.store.setState({ reachedDuration: true });
      return;
    }
    if (reachedDuration && (playing || time !== duration)) this.store.setState({ reachedDuration: false });
    if (time > horizon) this.store.setState({ horizon: horizon * 2 ** Math.ceil(Math.log2(time / horizon)) });
  }
}
