/** Describes a Playground's changes and their result to screen readers. Events are read only while it is paused. */
import { withAgentNames } from '../../session/agentNames.ts';
import { announce, announceIfQuiet } from '../../common/store/announce.ts';
import type { PlaygroundController } from './controller.ts';
import { scenarioDifferences } from './differences.ts';
import { describeCommand, timelineNotes } from './markers.ts';
import { isSameValue } from './parameters.ts';
import { exampleOf, headingOf } from './presentation.ts';
import { describeSwitching, followsSwitch } from './switches.ts';
import type { PlaygroundState } from './state.ts';

const POLL_MS = 250;
/** A changed run plays this long before its result is read, since its first figures say little. */
const RESULT_DELAY_MS = 4000;
const MAX_LISTED_CHANGES = 3;

/** The result that each Playground shows. There is none while it is stale, or hidden as in a lesson. */
export const shownResults = new WeakMap<PlaygroundController, string>();

/** A sentence about what the user changed between two states. Empty if nothing worth reading. */
function describeChange(state: PlaygroundState, previous: PlaygroundState): string {
  const { catalog, document, session } = state;
  const before = previous.document;
  if (!session || !previous.session) return '';
  if (state.opened !== previous.opened) return `Opened ${headingOf(catalog, document).title}.`;
  if (session !== previous.session) {
    const changes = scenarioDifferences(catalog, document.scenario, before.scenario);
    return ['Run restarted', ...changes.slice(0, MAX_LISTED_CHANGES).map(({ text }) => text)].join('. ');
  }
  if (document.commands !== before.commands) {
    const example = exampleOf(document);
    const added = document.commands
      .filter((one, i, all) => !followsSwitch(example, one, all[i - 1]))
      .findLast((one) => !before.commands.some((old) => isSameValue(one, old)));
    if (added)
      return (
        describeSwitching(example, added) ??
        describeCommand(catalog, document.scenario, added, (agent) => session.data.agentName(agent))
      );
  }
  const pins = document.pinned.length - before.pinned.length;
  if (pins !== 0) return pins > 0 ? 'Run pinned.' : 'Pinned run removed.';
  return document.view.main && document.view.main !== before.view.main
    ? `Showing ${document.view.main}.`
    : '';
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
  private readUntil = 0;
  /** The wall-clock time at which the result of the latest change is read. Infinity if none is awaited. */
  private resultDueAt = Infinity;

  constructor(controller: PlaygroundController) {
    this.controller = controller;
    this.catchUpWithClock();
  }

  announceChange(state: PlaygroundState, previous: PlaygroundState): void {
    const text = describeChange(state, previous);
    if (text) announceIfQuiet(text);
    if (!text && state.session === previous.session) return;
    this.unreadEvent = '';
    if (state.opened !== previous.opened) this.resultDueAt = Infinity;
    else if (changesResult(state, previous)) this.resultDueAt = Date.now() + RESULT_DELAY_MS;
    // A new run has its start time and plays only after this notification.
    queueMicrotask(() => this.catchUpWithClock());
  }

  /** Announces one thing: the result if it is due, or else a start, or else a pause and the latest event. */
  poll(): void {
    const { store, clock, keyEvents } = this.controller;
    const { session, reachedDuration, isHolding } = store.getState();
    if (!session || isHolding) return;
    const { playing, ended } = clock.status.getState();
    this.collectEvents(session, playing || this.wasPlaying);
    // The status line explains a pause that the user did not ask for.
    const isAutomatic = ended || reachedDuration || Boolean(keyEvents.callout.getState());
    const isToggled = playing !== this.wasPlaying && !isAutomatic;
    this.wasPlaying = playing;
    const result = shownResults.get(this.controller) ?? '';
    // A pause by the user reads the result at once.
    const isResultDue = isToggled ? !playing : Date.now() >= this.resultDueAt;
    if (result !== '' && isResultDue) return this.announceResult(isToggled ? `Paused. ${result}` : result);
    if (playing) return isToggled ? announceIfQuiet('Playing.') : undefined;
    const text = isToggled ? `Paused. ${this.unreadEvent}`.trim() : this.unreadEvent;
    this.unreadEvent = '';
    if (text) announceIfQuiet(withAgentNames(text, session.data.recording.names));
  }

  private catchUpWithClock(): void {
    const { clock } = this.controller;
    this.wasPlaying = clock.status.getState().playing;
    this.readUntil = clock.time;
  }

  /** Keeps the last notable event that the clock has passed since the last poll. */
  private collectEvents(
    { data, readyUntil }: NonNullable<PlaygroundState['session']>,
    hasPlayed: boolean,
  ): void {
    const { store, clock, keyEvents } = this.controller;
    const from = this.readUntil;
    const until = Math.min(clock.time, readyUntil);
    this.readUntil = until;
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
