/**
 * Tells screen readers what happens in a Playground. Each action is answered once, by what it has changed in the scene's
 * summary and the headline. Events of the run, such as an election, are read only around that answer or while paused.
 */
import type { Note } from '../../../../engine/contract/frame.ts';
import { withAgentNames } from '../../../session/agentNames.ts';
import type { LiveSession } from '../../../session/liveSession.ts';
import { announce, announceIfQuiet } from '../../../common/store/announce.ts';
import type { PlaygroundController } from '../../store/controller.ts';
import { commandsWithout } from '../../../../document/differences.ts';
import { describeCommand, timelineNotes } from '../../../../document/markers.ts';
import { headingOf } from '../../../../document/presentation.ts';
import { followsSwitch } from '../../../../document/switches.ts';
import { shownWordsOf, type SummaryPart } from '../../headline/store/shownWords.ts';
import { listChanges, wordParts } from '../../picture/summary.ts';
import { isAnswerHidden, type PlaygroundState } from '../../store/state.ts';

const POLL_MS = 250;
/**
 * The time from an action to its answer. A result waits only for a further key press. A playing run's live figure says
 * little at first, and is awaited until it has results. Neither it nor a slow measurement is awaited beyond `longest`.
 * Such a measurement is read by itself when it comes.
 */
const DELAY_MS = { result: 750, live: 4000, longest: 10_000 };
const UNCHANGED = 'The result is the same.';

/** The latest action, such as a crash, that `previous` does not have. A control speaks its own new value. */
function describeNewAction(
  { catalog, document }: PlaygroundState,
  previous: PlaygroundState,
  { data }: LiveSession,
): string | undefined {
  const { commands, scenario, display } = document;
  if (commands === previous.document.commands) return undefined;
  const byUser = commands.filter((command, i) => !followsSwitch(display, command, commands[i - 1]));
  const added = commandsWithout(byUser, previous.document.commands).findLast((one) => one.do !== 'set');
  return added && describeCommand(catalog, scenario, added, (agent) => data.agentName(agent));
}

/** Confirms what no control speaks by itself. Empty if there is nothing of the kind. */
function confirmChange(state: PlaygroundState, previous: PlaygroundState): string {
  const { catalog, document, session } = state;
  const before = previous.document;
  if (!session || !previous.session) return '';
  if (state.opened !== previous.opened)
    return `Opened ${headingOf(catalog, document, isAnswerHidden(state)).title}.`;
  const action = describeNewAction(state, previous, session);
  if (action) return action;
  if (document.pinned.length > before.pinned.length) return 'Run pinned.';
  if (document.pinned.length < before.pinned.length) return 'Pinned run removed.';
  const { main } = document.view;
  return main && main !== before.view.main ? `Showing ${main}.` : '';
}

const changesResult = (state: PlaygroundState, previous: PlaygroundState): boolean =>
  previous.session !== null &&
  state.opened === previous.opened &&
  (state.session !== previous.session || state.document.commands !== previous.document.commands);

const isActing = ({ dragged, edits, isPosing }: PlaygroundState): boolean =>
  dragged !== null || edits.length > 0 || isPosing;

const joinSentences = (...sentences: (string | undefined)[]): string => sentences.filter(Boolean).join(' ');

/** Changes are noted as they happen. The clock and the page's words are polled. */
class Announcer {
  private readonly controller: PlaygroundController;
  /** The latest notable event that has not been read. */
  private unreadEvent: Note | undefined;
  /** Until this wall-clock time, the first good event is read even during playback: how the run recovers from an action. */
  private awaitsRecoveryUntil = 0;
  /** Whether the clock was playing at the last poll. */
  private wasPlaying = false;
  /** The simulated time up to which events have been collected. */
  private collectedUntil = 0;
  /** The latest action that still lacks its answer. `isLate` once all else has been said, but a measurement is missing. */
  private action: { at: number; isLate?: boolean } | undefined;
  /** The page's words before that action. */
  private known: { parts: readonly SummaryPart[]; headline?: string } = { parts: [] };

  constructor(controller: PlaygroundController) {
    this.controller = controller;
    this.skipToPlayhead();
  }

  noteChange(state: PlaygroundState, previous: PlaygroundState): void {
    // A result that has appeared since the last poll is still the one that the action's answer compares with.
    if (!this.action && isActing(state) && !isActing(previous)) this.rememberWords();
    const text = confirmChange(state, previous);
    if (text) announceIfQuiet(text);
    if (state.opened !== previous.opened) {
      this.action = undefined;
      // An action that comes before this document's first result must not be compared with another document's.
      this.known = { parts: [] };
    } else if (changesResult(state, previous)) this.action = { at: Date.now() };
    else if (state.session === previous.session) return;
    this.unreadEvent = undefined;
    this.awaitsRecoveryUntil = 0;
    // A new run has its start time and plays only after this notification.
    queueMicrotask(() => this.skipToPlayhead());
  }

  /** Makes at most one announcement. */
  poll(): void {
    const { state, clock, keyEvents, isAtEnd } = this.controller;
    const { session, isHolding } = state;
    if (!session || isActing(state)) return;
    const { playing } = clock.status.getState();
    // The status line explains a pause that the user did not ask for.
    const isAutomatic = isAtEnd || isHolding || Boolean(keyEvents.callout.getState());
    const userPaused = !playing && this.wasPlaying && !isAutomatic;
    this.collectEvents(session, playing || this.wasPlaying);
    this.wasPlaying = playing;

    if (this.action) return this.answerWhenDue(this.action, session, playing);
    this.rememberWords();
    const liveFigures = this.readWords().parts.filter(({ kind }) => kind === 'live');
    if (userPaused) announce(joinSentences('Paused.', this.takeEvent(session), wordParts(liveFigures)));
    else if (this.unreadEvent?.tone === 'good' && Date.now() < this.awaitsRecoveryUntil)
      announce(this.takeEvent(session));
    else if (!playing && !isHolding && this.unreadEvent) announceIfQuiet(this.takeEvent(session));
  }

  private rememberWords(): void {
    const { parts, headline, isStale } = this.readWords();
    if (!isStale) this.known = { parts, headline };
  }

  private readWords(): Announcer['known'] & { isStale: boolean } {
    const { headline, summary } = shownWordsOf(this.controller);
    const { parts = [], isStale = false } = summary ?? {};
    return {
      parts,
      headline: headline?.isStale ? this.known.headline : headline?.text,
      isStale: isStale || headline?.isStale === true,
    };
  }

  private answerWhenDue(
    { at, isLate }: { at: number; isLate?: boolean },
    session: LiveSession,
    isPlaying: boolean,
  ): void {
    const { parts, headline, isStale } = this.readWords();
    const waited = Date.now() - at;
    const isLive = parts.length > 0 && parts.every(({ kind }) => kind !== 'result');
    if (waited < DELAY_MS[isLive && isPlaying ? 'live' : 'result']) return;
    if (isPlaying && parts.some(({ isEarly }) => isEarly) && waited < DELAY_MS.longest) return;
    if (isStale && (isLate || waited < DELAY_MS.longest)) return;
    const newHeadline = headline === this.known.headline ? '' : (headline ?? '');
    const changes = listChanges(this.known.parts, parts).filter(
      ({ kind, text }) =>
        !(isLate && kind === 'live') && !newHeadline.toLowerCase().includes(text.toLowerCase()),
    );
    if (isLive && !isLate) this.awaitsRecoveryUntil = Date.now() + DELAY_MS.longest;
    const text = joinSentences(
      // A mean of many runs has no use for an event of one.
      isLive && !isLate ? this.takeEvent(session) : '',
      wordParts(changes),
      newHeadline,
    );
    const hasAnswer = parts.length > 0 || headline !== undefined;
    if (text || (hasAnswer && !isStale && !isLate)) announce(text || UNCHANGED);
    this.unreadEvent = undefined;
    this.action = isStale ? { at, isLate: true } : undefined;
    this.known = { parts: isStale ? [...parts, ...this.known.parts] : parts, headline };
  }

  private takeEvent({ data }: LiveSession): string {
    if (this.unreadEvent?.tone === 'good') this.awaitsRecoveryUntil = 0;
    const text = withAgentNames(this.unreadEvent?.text ?? '', data.recording.names);
    this.unreadEvent = undefined;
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
    if (until < from) this.unreadEvent = undefined;
    if (until <= from) return;
    // A seek or step while paused reads only the events at its target.
    const isPassed = (time: number): boolean => (hasPlayed ? time > from && time <= until : time === until);
    const callout = keyEvents.callout.getState();
    const passed = data.recording.notes.filter(
      (note) => isPassed(note.time) && note.tone !== 'neutral' && note !== callout,
    );
    this.unreadEvent = timelineNotes(passed, store.getState().document.commands).at(-1) ?? this.unreadEvent;
  }
}

/** Announces until the returned function is called. */
export function announcePlayground(controller: PlaygroundController): () => void {
  const announcer = new Announcer(controller);
  const unsubscribe = controller.store.subscribe((state, previous) => announcer.noteChange(state, previous));
  const timer = setInterval(() => announcer.poll(), POLL_MS);
  return () => {
    unsubscribe();
    clearInterval(timer);
  };
}
