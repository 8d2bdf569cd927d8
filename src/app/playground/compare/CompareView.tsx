/** The Playground's comparison of the current run with pinned runs, which are copies that the user has kept. */
import { type ReactNode, useCallback, useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import type { RunSpec } from '../../../content/documents/document.ts';
import { DEGREE_PICTURE } from '../../../engine/contract/degreePicture.ts';
import { comparedPicture, headingOf } from '../store/presentation.ts';
import { withAgentNames } from '../../session/agentNames.ts';
import type { LiveSession } from '../../session/liveSession.ts';
import type { RunData } from '../../session/runData.ts';
import { Lazy } from '../../common/Lazy.tsx';
import { Menu } from '../../common/Menu.tsx';
import {
  useController,
  useFollowedChanges,
  useOptionalSession,
  usePlayground,
  useRunLabels,
} from '../context.ts';
import { LiveFigures, LiveNumber } from '../LiveNumber.tsx';
import { RunView } from '../RunView.tsx';
import type { Picture } from '../store/views.ts';
import { Pane, SideBySide } from './SideBySide.tsx';
import { useShownSession } from './useShownSession.ts';
import '../stage/stage.css';

const loadRows = async () => (await import('./CompareRows.tsx')).CompareRows;
const loadStage = async () => (await import('../stage/Stage.tsx')).Stage;
const loadPanelPicker = async () => (await import('./PanelPicker.tsx')).PanelPicker;
const loadPinnedRun = async () => (await import('./PinnedRuns.tsx')).PinnedRun;

const MAX_COMPARED_RUNS = 5;

interface PaneProps {
  /** 0 is the current run. */
  index: number;
  picture: Picture;
  /** The data of all runs on screen, so that their pictures share scales. */
  peers: readonly RunData[];
  /** Absent until the run has started. */
  session?: LiveSession;
  error?: string;
  /** The session is of an earlier setting. */
  isOutdated?: boolean;
  editable?: boolean;
  /** Whether the heading shows the run's main result. False if `Summary` does. */
  hasNumber: boolean;
}

const topologyOf = ({ recording }: RunData): string | undefined => recording.scenario?.topology.id;

function RunPane({
  index,
  picture,
  peers,
  session,
  error,
  isOutdated,
  editable,
  hasNumber,
}: PaneProps): ReactNode {
  const controller = useController();
  const label = useRunLabels()[index];
  const { panel, question } = usePlayground('document').view;
  const pinnedIndex = index - 1;
  // The edits of the current run that were also applied to this pinned one.
  const followedChanges = useFollowedChanges()[pinnedIndex] ?? [];
  // The changes already use the names of a user's graph, but not those that modules give.
  const names = session?.data.graph.names ? null : session?.data.recording.names;
  const failure = useStore(controller.clock.status, () => session?.error) ?? error;
  const [editTarget, setEditTarget] = useState<HTMLElement | null>(null);
  // A question's designs may be different topologies, which are each laid out by their own links.
  const hasOwnLayout = question !== undefined && (picture === 'network' || panel === DEGREE_PICTURE);
  const alikePeers = useMemo(
    () =>
      hasOwnLayout && session ? peers.filter((peer) => topologyOf(peer) === topologyOf(session.data)) : peers,
    [hasOwnLayout, peers, session],
  );
  const header = (
    <>
      {editable ? (
        <div className="playground-run-name">
          <Menu label={label} className="text-button">
            <Lazy load={loadPinnedRun} props={{ index: pinnedIndex }} />
          </Menu>
        </div>
      ) : (
        <h2 className="playground-run-name">{label}</h2>
      )}
      {hasNumber && <LiveNumber run={index} />}
      <span className="playground-pane-edit" ref={setEditTarget} />
      <div className="playground-figures">
        {followedChanges.length > 0 && (
          <p className="muted">Follows your change: {withAgentNames(followedChanges.join('; '), names)}</p>
        )}
        <LiveFigures run={index} />
      </div>
    </>
  );
  return (
    <Pane label={label} header={header} error={failure} isOutdated={isOutdated}>
      {session && (
        <RunView
          // A graph of another kind must not inherit the positions of the last one.
          key={hasOwnLayout ? topologyOf(session.data) : undefined}
          picture={picture}
          session={session}
          run={index}
          peers={alikePeers}
          caption={label}
          runName={label}
          hasPickers={index === 0}
          panel={panel}
          editTarget={editTarget}
          compact
        />
      )}
    </Pane>
  );
}

interface PinnedPaneProps extends PaneProps {
  run: RunSpec;
  /** Adds the run's data to every pane's peers, until the returned function is called. */
  addPeer(data: RunData): () => void;
}

/** A pane that simulates a pinned run in a session of its own. */
function PinnedPane({ run, addPeer, ...pane }: PinnedPaneProps): ReactNode {
  const { session, error, isOutdated } = useShownSession(run, pane.index - 1);
  useEffect(() => session && addPeer(session.data), [session, addPeer]);
  return <RunPane {...pane} session={session} error={error} isOutdated={isOutdated} />;
}

/** Every run's main result, for a narrow screen on which only the first panes are visible without scrolling. */
function Summary({ runs }: { runs: readonly number[] }): ReactNode {
  const labels = useRunLabels();
  return (
    <ul className="playground-summary" aria-label="Results">
      {runs.map((run) => (
        <li key={run}>
          <b>{labels[run]}</b>
          <LiveNumber run={run} />
        </li>
      ))}
    </ul>
  );
}

interface CompareViewProps {
  toolbarTarget: HTMLElement | null;
  editable: boolean;
  /** The runs to picture, in order. The others appear only in the charts. */
  panes?: readonly number[];
  isNarrow?: boolean;
  /** The charts under the runs. */
  children?: ReactNode;
}

/** The Stage view, which draws all runs in one picture, above its charts. */
export function StageFrame({
  children,
  ...props
}: Omit<CompareViewProps, 'isNarrow'> & { isCompared: boolean }): ReactNode {
  const session = useOptionalSession();
  return (
    <div className="playground-staged" data-compared={props.isCompared}>
      {session && <Lazy load={loadStage} props={props} />}
      {children}
    </div>
  );
}

/** The data of the current run, followed by that of the pinned runs whose panes have added theirs. */
function usePeers(session: LiveSession | null): Pick<PinnedPaneProps, 'peers' | 'addPeer'> {
  const [others, setOthers] = useState<readonly RunData[]>([]);
  const addPeer = useCallback((data: RunData) => {
    setOthers((all) => [...all, data]);
    return () => setOthers((all) => all.filter((other) => other !== data));
  }, []);
  const peers = useMemo(() => (session ? [session.data, ...others] : []), [session, others]);
  return { peers, addPeer };
}

/** The current run and the pinned runs side by side, with one clock, legend and colour scale. */
export function CompareView({
  toolbarTarget,
  editable,
  panes,
  isNarrow = false,
  children,
}: CompareViewProps): ReactNode {
  const catalog = usePlayground('catalog');
  const document = usePlayground('document');
  const { pinned } = document;
  const session = useOptionalSession();

  const { peers, addPeer } = usePeers(session);
  const picture = comparedPicture(catalog, document);
  const shown = panes ?? [document, ...pinned].slice(0, MAX_COMPARED_RUNS).map((_, run) => run);
  if (picture === 'stage') return <StageFrame isCompared {...{ toolbarTarget, editable, panes, children }} />;
  if (picture === 'rows')
    return (
      <div className="playground-compare">
        {session && <Lazy load={loadRows} props={{ toolbarTarget }} />}
      </div>
    );
  const paneCount = shown.length;
  const panesPerRow = picture === 'network' ? 2 : 1;
  const hasSummary = isNarrow && paneCount > panesPerRow;
  const pane = { picture, peers, hasNumber: !hasSummary };
  return (
    <div className="playground-compare">
      {session && hasSummary && <Summary runs={shown} />}
      {session && picture === 'environment' && <Lazy load={loadPanelPicker} props={{}} />}
      <SideBySide
        count={paneCount}
        picture={picture}
        caption={`${headingOf(catalog, document).title}. Simulated.`}
        note={
          !panes &&
          pinned.length >= paneCount &&
          `Showing the first ${paneCount} runs. The charts show all ${pinned.length + 1}.`
        }
      >
        {session &&
          shown.map((index) =>
            index === 0 ? (
              <RunPane key={index} index={0} {...pane} session={session} />
            ) : (
              <PinnedPane key={index} run={pinned[index - 1]} {...pane} {...{ index, editable, addPeer }} />
            ),
          )}
      </SideBySide>
      {children}
    </div>
  );
}
