import { TriangleAlert, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { listAssumptions, listCaveats } from './store/caveats.ts';
import { describeMessagesAt } from './store/events.ts';
import { useWarnings } from '../controls/useWarnings.ts';
import { exampleOf } from '../../../document/links/exampleLink.ts';
import { formatCount } from '../../../document/format.ts';
import { formatNumber } from '../../common/format.ts';
import { Lazy } from '../../common/Lazy.tsx';
import { Menu } from '../../common/Menu.tsx';
import { Caveat } from '../../common/Caveat.tsx';
import { useController, usePlayground, useRunLabels, useRunSuffix, useSession } from '../context.ts';
import { isReplacingRun } from '../store/state.ts';
import { withAgentNames } from '../../session/agentNames.ts';
import type { LiveSession } from '../../session/liveSession.ts';
import { useAllows, useShows } from '../host.ts';
import './status.css';

/** A run that joins during playback is only a few frames behind, and a text about that would flicker. */
const NEARLY_CAUGHT_UP = 0.9;
const AVERAGING = 'Computing averages…';

const loadImportDialog = async () => (await import('../files/ImportDialog.tsx')).ImportDialog;

/** The dismissible report on the latest module choice, link or file, and the import dialog that it can open. */
export function EditReport(): ReactNode {
  const { store } = useController();
  const report = usePlayground('report');
  const request = usePlayground('importRequest');
  const isList = report !== null && report.lines.length > 2;
  return (
    <>
      {request && <Lazy load={loadImportDialog} props={{ request }} />}
      <div role="status" aria-label="Report">
        {report && (
          <div className="playground-report">
            <div>
              <strong>{report.title}</strong>{' '}
              {report.request && (
                <button
                  type="button"
                  className="link"
                  onClick={() => store.setState({ importRequest: report.request })}
                >
                  Import options…
                </button>
              )}{' '}
              {!isList && `${report.lines.join(' ')} `}
              {/* A list may scroll, and would hide a link below it. */}
              {report.link && <a href={`#${report.link.hash}`}>{report.link.label}</a>}
              {report.action && (
                <button type="button" className="link" onClick={() => report.action?.run()}>
                  {report.action.label}
                </button>
              )}
              {isList && (
                <ul>
                  {report.lines.map((line) => (
                    <li key={line}>{line}</li>
                  ))}
                </ul>
              )}
            </div>
            <button
              type="button"
              className="icon-button"
              aria-label="Dismiss report"
              onClick={() => store.setState({ report: null })}
            >
              <X />
            </button>
          </div>
        )}
      </div>
    </>
  );
}

/** What the architectures of the current and the pinned runs declare about their reliability. */
function Caveats(): ReactNode {
  const catalog = usePlayground('catalog');
  const document = usePlayground('document');
  const { link, anchor } = exampleOf(document)?.caveat ?? {};
  const isInDescription = useShows('heading') && link !== undefined;
  const caveats = isInDescription ? [] : listCaveats(catalog, document);
  return [
    ...caveats.map((text) => <Caveat key={text} {...{ text, anchor }} />),
    ...listAssumptions(catalog, document).map((text) => <span key={text}>{text}</span>),
  ];
}

/** Whether the run waits to start again by itself. */
function useAwaitsReplay(): boolean {
  const isDue = useStore(useController().replay.phase) === 'due';
  return usePlayground('isHolding') || isDue;
}

/** What is being computed for the screen. Otherwise empty. */
function useWorkText(hasCharts: boolean): string {
  const { clock, background, store } = useController();
  const { playing, caughtUp, achievedSpeed } = useStore(clock.status);
  const { remaining } = useStore(background.store);
  const isStarting = useStore(store, isReplacingRun);
  const showsRun = useStore(store, ({ document }) => document.view.main !== 'scaling');
  if (isStarting) return 'Starting…';
  if (!showsRun) return '';
  if (caughtUp !== null && (!playing || caughtUp < NEARLY_CAUGHT_UP))
    return `Simulating up to this time… ${Math.floor(100 * caughtUp)}%`;
  return hasCharts && remaining > 0 && achievedSpeed === null ? AVERAGING : '';
}

/** That playback cannot keep up. Otherwise empty. */
function useSpeedText(): string {
  const { clock, store } = useController();
  const { achievedSpeed, speed } = useStore(clock.status);
  const showsRun = useStore(store, ({ document }) => document.view.main !== 'scaling');
  if (!showsRun || achievedSpeed === null) return '';
  return `Running ${achievedSpeed < 1 ? 'below real time:' : 'at'} ${formatNumber(achievedSpeed, 2)}× instead of ${speed}×.`;
}

/** Whether the screen still lacks a command, a rewind or a slider's step, which are too brief for a progress text. */
function useIsOutdated(): boolean {
  const { clock, slider } = useController();
  const { data, error } = useSession();
  const { time, playing } = useStore(clock.status);
  const edits = usePlayground('edits');
  const isSliding = useStore(slider.isMoving);
  return isSliding || edits.length > 0 || (!playing && !error && data.time > time);
}

/** `suffix` names the run, if it is compared with others. */
function describeEnd({ verdict, notes, names }: LiveSession['data']['recording'], suffix: string): string {
  const isViolated = verdict.state === 'violated';
  const violation = isViolated ? notes.findLast(({ kind }) => kind === 'violation') : undefined;
  const { text } = violation ?? verdict;
  // One run's ordinary verdict would be taken for that of the comparison.
  const isStated = text && (!suffix || isViolated);
  return isStated ? `The run has ended. ${withAgentNames(text, names)}${suffix}` : 'The run has ended.';
}

/** Why the run is not playing, or else which messages arrive at the instant that the user has stepped to. */
function useOutcomeText(): string {
  const { clock, keyEvents, store } = useController();
  // The key event at which playback has paused, if any.
  const callout = useStore(keyEvents.callout);
  const { data, error } = useSession();
  const { time, playing, ended } = useStore(clock.status);
  const reachedDuration = usePlayground('reachedDuration');
  const isStage = useStore(
    store,
    ({ document: { view } }) => (view.main === 'compare' ? view.compared : view.main) === 'stage',
  );
  const suffix = useRunSuffix();
  if (useAwaitsReplay()) return '';
  if (ended && !error) return describeEnd(data.recording, suffix);
  if (reachedDuration) return 'Paused at the end of the timeline. Press Play to continue.';
  if (callout) return `Paused: ${withAgentNames(callout.text, data.recording.names)}`;
  // The stage shows an earlier task, not the messages of this instant.
  return playing || time === 0 || time !== clock.steppedTo || isStage ? '' : describeMessagesAt(data, time);
}

/** Takes the room of `RunStatus` until there is a run. */
export const StartingStatus = (): ReactNode => (
  <div className="playground-status" aria-busy>
    <Caveats />
    <p />
  </div>
);

/**
 * Says when a run has ended, hit a limit or cannot keep up, and lists the engine's warnings. It is busy until the picture
 * and the time charts show the current settings, which is what screenshots and browser tests wait for.
 */
export function RunStatus({ hasCharts }: { hasCharts: boolean }): ReactNode {
  const { background } = useController();
  const session = useSession();
  const { runs } = useStore(background.store);
  const labels = useRunLabels();
  const showsProgress = useShows('progress');
  const work = useWorkText(hasCharts && showsProgress);
  const slowness = useSpeedText();
  const replay = useAwaitsReplay() ? 'Replays in a moment.' : '';
  const outcome = useOutcomeText();
  const isBusy = useIsOutdated() || work !== '';

  const warnings = useWarnings().map(({ text }) => text);
  const count = formatCount(warnings.length, 'warning');
  // The editor has their whole text among its controls.
  const isEditor = useAllows('document');
  const errors = runs.flatMap(({ error }, index) => (error ? [`${labels[index]}: ${error}`] : []));
  if (session.error) errors.unshift(session.error);

  return (
    <div className="playground-status" aria-busy={isBusy}>
      <Caveats />
      {(showsProgress || errors.length > 0) && (
        <p>
          <span role="status" aria-label="Run status">
            {errors.length > 0 && <strong className="control-error">{errors.join(' ')} </strong>}
            {outcome}
          </span>{' '}
          <span data-background={!replay && work === AVERAGING}>{replay || work || slowness}</span>
        </p>
      )}
      {showsProgress && warnings.length > 0 && (
        <Menu
          className="playground-warning"
          label={
            <>
              <TriangleAlert />
              <span>{isEditor ? count : `${count}: ${warnings[0]}`}</span>
            </>
          }
        >
          <div className="playground-chart-menu">
            {warnings.map((text) => (
              <p key={text}>{text}</p>
            ))}
          </div>
        </Menu>
      )}
    </div>
  );
}
