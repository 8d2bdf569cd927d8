/** Describes a Playground's changes, their result and the notable events of its run to screen readers. */
import { withAgentNames } from '../../session/agentNames.ts';
import { announce, announceIfQuiet } from '../../common/store/announce.ts';
import type { PlaygroundController } from './controller.ts';
import { scenarioDifferences } from './differences.ts';
import { EventSummary } from './eventSummary.ts';
import { describeCommand, timelineNotes } from './markers.ts';
import { isSameValue } from './parameters.ts';
import { headingOf } from './presentation.ts';
import type { PlaygroundState } from './state.ts';

const POLL_MS = 250;
/** Time for reading the user's action before any event. */
const ACTION_READING_MS = 2000;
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
    const added = document.commands.findLast((one) => !before.commands.some((old) => isSameValue(one, old)));
    if (added)
      return describeCommand(catalog, document.scenario, added, (agent) => session.data.agentName(agent));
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

/** Announces until the returned function is called. */
export function announcePlayground(controller: PlaygroundController): () => void {
  const { store, clock, keyEvents } = controller;
  const events = new EventSummary();
  let { playing: wasPlaying } = clock.status.getState();
  let readUntil = clock.time;
  let resultDueAt = Infinity;

  const unsubscribe = store.subscribe((state, previous) => {
    const text = describeChange(state, previous);
    if (text) announceIfQuiet(text);
    if (!text && state.session === previous.session) return;
    events.reset(Date.now() + ACTION_READING_MS);
    if (state.opened !== previous.opened) resultDueAt = Infinity;
    else if (changesResult(state, previous)) resultDueAt = Date.now() + RESULT_DELAY_MS;
    // A new run has its start time and plays only after this notification.
    queueMicrotask(() => {
      wasPlaying = clock.status.getState().playing;
      readUntil = clock.time;
    });
  });

  /** Adds the notable events that the clock has passed since the last poll. */
  function collectEvents(
    { data, readyUntil }: NonNullable<PlaygroundState['session']>,
    hasPlayed: boolean,
  ): void {
    const until = Math.min(clock.time, readyUntil);
    const callout = keyEvents.callout.getState();
    if (until < readUntil) events.reset(0);
    else if (until > readUntil) {
      // A seek or step while paused reads only the events at its target.
      const isPassed = (time: number): boolean =>
        hasPlayed ? time > readUntil && time <= until : time === until;
      const passed = data.recording.notes.filter(
        (note) => isPassed(note.time) && note.tone !== 'neutral' && note !== callout,
      );
      events.add(timelineNotes(passed, store.getState().document.commands), Date.now());
    }
    readUntil = until;
  }

  function announceResult(text: string): void {
    resultDueAt = Infinity;
    events.reset(Date.now() + RESULT_DELAY_MS);
    announce(text);
  }

  const timer = setInterval(() => {
    const { session, reachedDuration } = store.getState();
    if (!session) return;
    const { playing, ended } = clock.status.getState();
    collectEvents(session, playing || wasPlaying);
    // The status line explains a pause that the user did not ask for.
    const isToggled = playing !== wasPlaying && !ended && !reachedDuration && !keyEvents.callout.getState();
    wasPlaying = playing;
    const result = shownResults.get(controller) ?? '';
    const isResultDue = isToggled ? !playing : Date.now() >= resultDueAt;
    if (result !== '' && isResultDue) return announceResult(isToggled ? `Paused. ${result}` : result);
    const playback = playing ? 'Playing.' : 'Paused.';
    const text = isToggled ? playback : events.read(Date.now());
    if (text) announceIfQuiet(withAgentNames(text, session.data.recording.names));
  }, POLL_MS);

  return () => {
    unsubscribe();
    clearInterval(timer);
  };
}
