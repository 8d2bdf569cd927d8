/**
 * Tells screen readers what happens in a Playground. A change is read at once, and its result a few seconds later or
 * when the user pauses. Events of the run, such as an election, are read only while it is paused.
 */
import { withAgentNames } from '../../../session/agentNames.ts';
import type { LiveSession } from '../../../session/liveSession.ts';
import { announce, announceIfQuiet } from '../../../common/store/announce.ts';
import type { PlaygroundController } from '../../store/controller.ts';
import { commandsWithout, scenarioDifferences } from '../../../../findings/document/differences.ts';
import { describeCommand, timelineNotes } from '../../../../findings/document/markers.ts';
import { headingOf } from '../../../../findings/document/presentation.ts';
import { describeSwitching, followsSwitch } from '../../../../findings/document/switches.ts';
import { shownResults } from '../../result/store/shownResults.ts';
import type { PlaygroundState } from '../../store/state.ts';

const POLL_MS = 250;
/** A changed run plays this long before its result is read, since its first figures say little. */
const RESULT_DELAY_MS = 4000;
const MAX_LISTED_CHANGES = 3;

/** The latest action or live change that `previous` does not have, if there is one. */
function describeNewCommand(
  { catalog, document }: PlaygroundState,
  previous: PlaygroundState,
  { data }: LiveSession,
): string | undefined {
  const { commands, scenario } = document;
  if (commands === previous.document.commands) return undefined;
  const { display } = document;
  const byUser = commands.filter((command, i) => !followsSwitch(display, command, commands[i - 1]));
  const added = commandsWithout(byUser, previous.document.commands).at(-1);
  if (!added) return undefined;
  const nameAgent = (agent: number): string => data.agentName(agent);
  return describeSwitching(display, added) ?? describeCommand(catalog, scenario, added, nameAgent);
}

/** A sentence about the largest change between two states. Empty if none is worth reading. */
function describeChange(state: PlaygroundState, previous: PlaygroundState): string {
  const { catalog, document, session } = state;
  const before = previous.document;
  if (!session || !previous.session) return '';
  if (state.opened !== previous.opened) return `Opened ${headingOf(catalog, document).title}.`;
  if (session !== previous.session) {
    const changes = scenarioDifferences(catalog, document.scenario, before.scenario);
    return ['New run', ...changes.slice(0, MAX_LISTED_CHANGES).map(({ text }) => text)].join('. ');
  }
  const command = describeNewCommand(state, previous, session);
  if (command) return command;
  if (document.pinned.length > before.pinned.length) return 'Run pinned.';
  if (document.pinned.length < before.pinned.length) return 'Pinned run removed.';
  const { main } = document.view;
  return main && main !== before.view.main ? `Showing ${main}.` : '';
}

const changesResult = (state: PlaygroundState, previous: PlaygroundState): boolean =>
  previous.session !== null &&
  (state.session !== previous.session || state.document.commands !== previous.document.commands);

/** Changes are announced as they happen. The clock is polled. */
class Announcer {
  private readonly controller: PlaygroundController;
  /** The latest notable event that has not been read. */
  private unreadEvent = '';
  /** Whether the clock was playing at the last poll. */
  private wasPlaying = false;
  /** The simulated time up to which events have been collected. */
  private collectedUntil = 0;
  /** The wall-clock time at which the result of the latest change is read. Infinity if none is awaited. */
  private resultDueAt = Infinity;

  constructor(controller: PlaygroundController) {
    this.controller = controller;
    this.skipToPlayhead();
  }

  announceChange(state: PlaygroundState, previous: PlaygroundState): void {
    const text = describeChange(state, previous);
    if (text) announceIfQuiet(text);
    if (!text && state.session === previous.session) return;
    this.unreadEvent = '';
    if (state.opened !== previous.opened) this.resultDueAt = Infinity;
    else if (changesResult(state, previous)) this.resultDueAt = Date.now() + RESULT_DELAY_MS;
    // A new run has its start time and plays only after this notification.
    queueMicrotask(() => this.skipToPlayhead());
  }

  /** Makes at most one announcement. */
  poll(): void {
    const { state, clock, keyEvents, isAtEnd } = this.controller;
    const { session, isHolding } = state;
    if (!session || isHolding) return;
    const { playing } = clock.status.getState();
    // The status line explains a pause that the user did not ask for.
    const isAutomatic = isAtEnd || Boolean(keyEvents.callout.getState());
    const userPaused = !playing && this.wasPlaying && !isAutomatic;
    this.collectEvents(session, playing || this.wasPlaying);
    this.wasPlaying = playing;

    const result = shownResults.get(this.controller);
    if (userPaused && result) this.announceResult(`Paused. ${result}`);
    else if (userPaused) announceIfQuiet(`Paused. ${this.takeEvent(session)}`.trim());
    else if (result && Date.now() >= this.resultDueAt) this.announceResult(result);
    else if (!playing && this.unreadEvent) announceIfQuiet(this.takeEvent(session));
  }

  private takeEvent({ data }: LiveSession): string {
    const text = withAgentNames(this.unreadEvent, data.recording.names);
    this.unreadEvent = '';
    return text;
  }

  private skipToPlayhead(): void {
    const { clock } = this.controller;
    this.wasPlaying = clock.status.getState().playing;
    this.collectedUntil = clock.time;
  }

  /** Keeps the last notable event that the clock has passed since the last poll. */
  private collectEvents({ data, readyUntil }: LiveSession, hasPlayed: boolean): void {
    const { store, clock, keyEvents } = this.controller;
    const from = this.collectedUntil;
    const until = Math.min(clock.time, readyUntil);
    this.collectedUntil = until;
    if (until < from) this.unreadEvent = '';
    if (until <= from) return;
    // A seek or step while paused reads only the events at its target.
    const isPassed = (time: number): boolean => (hasPlayed ? time > from && time <= until : time === until);
    const callout = keyEvents.callout.getState();
    const passed = data.recording.notes.filter(
      (note) => isPassed(note.time) && note.tone !== 'neutral' && note !== callout,
    );
    this.unreadEvent =
      timelineNotes(passed, store.getState().document.commands).at(-1)?.text ?? this.unreadEvent;
  }

  private announceResult(text: string): void {
    this.resultDueAt = Infinity;
    this.unreadEvent = '';
    announce(text);
  }
}

/** Announces until the returned function is called. */
export function announcePlayground(controller: PlaygroundController): () => void {
  const announcer = new Announcer(controller);
  const unsubscribe = controller.store.subscribe((state, previous) =>
    announcer.announceChange(state, previous),
  );
  const timer = setInterval(() => announcer.poll(), POLL_MS);
  return () => {
    unsubscribe();
    clearInterval(timer);
  };
}
