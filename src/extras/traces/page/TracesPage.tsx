import { type ReactNode, useEffect } from 'react';
import { useStore } from 'zustand';
import { formatLabels } from '../formats.ts';
import { MAX_TRACE_BYTES } from '../../../input/traceLimits.ts';
import type { Route } from '../../../app/common/store/route.ts';
import { AddedScores, ScoreRefusal } from './AddedScores.tsx';
import { ImportWarnings } from './ImportWarnings.tsx';
import { BackButton, OpenButtons } from './OpenButtons.tsx';
import { OtherSources } from './OtherSources.tsx';
import { droppedFiles } from '../../../app/common/store/droppedFiles.ts';
import { openOrJoin, openText } from './store/folders.ts';
import { findRunSource } from './store/grouping.ts';
import { markEntry } from './store/history.ts';
import { followHistory, library, openExamples, openSample, reportError } from './store/library.ts';
import { startListening } from './store/live.ts';
import { findScoredSource } from './store/scores.ts';
import { closeWorkflow, showLatestWorkflow } from './store/workflow.ts';
import { usePageTitle } from '../../../app/common/usePageTitle.ts';
import { useDropAndPaste } from '../../../app/common/useDropAndPaste.ts';
import { RunsPage } from './runs/RunsPage.tsx';
import { StatusBar } from './StatusBar.tsx';
import { TraceList, useListedRuns } from './TraceList.tsx';
import { WorkflowDialog } from './workflow/WorkflowDialog.tsx';
import { Workspace } from './Workspace.tsx';
import './traces.css';

/** The ways to open a trace, and the list of those already imported. */
function Chooser(): ReactNode {
  const { sources, shown, choosing } = useStore(library);
  const runs = useListedRuns(sources);
  const scored = findScoredSource(sources);
  const compares = choosing === 'compare';
  return (
    <div className="traces-chooser">
      <div className="traces-actions">
        <h1>{compares ? `Compare “${shown[0].replay.totals.name}” with…` : 'See what your agents did'}</h1>
        <BackButton />
      </div>
      <p>
        Open a trace to see who talked to whom, who waited, and where the time and tokens went. Open a folder
        of runs to compare their success and cost. Traces are read in this browser and never uploaded or
        stored.
      </p>
      <div className="traces-dropzone">
        <strong>Drop trace files or a folder here</strong>
        <div className="traces-actions">
          <OpenButtons />
        </div>
        <p className="muted">
          {Object.values(formatLabels).join(', ')}. Plain or gzip, up to {MAX_TRACE_BYTES / 1e6} MB.
        </p>
      </div>
      {sources.length > 0 && (
        <>
          <ImportWarnings sources={sources.slice(0, 1)} />
          {scored && <AddedScores source={scored} />}
          <TraceList runs={runs} />
        </>
      )}
      <OtherSources compares={compares} />
    </div>
  );
}

/**
 * Shows what the URL asks for: examples, the live receiver or the learned workflow. A first plain visit opens a
 * sample.
 */
function openLink({ hash }: Route): void {
  const query = new URLSearchParams(hash.split('?')[1]);
  const exampleIds = query.get('example')?.split(',', 2);
  const { isUnused, loading } = library.getState();
  const isFirstPlainVisit = !exampleIds && isUnused && !loading && !query.has('live');
  if (isFirstPlainVisit) {
    markEntry('trace');
    void openSample();
  } else if (!exampleIds) {
    // Shows the list of traces or the open trace, whichever this history entry had.
    followHistory();
    markEntry(library.getState().choosing === 'open' ? 'list' : 'trace');
  }
  if (query.has('workflow')) showLatestWorkflow();
  else closeWorkflow();
  if (query.has('live')) startListening();
  else if (exampleIds?.every((id) => id === 'team' || id === 'single')) void openExamples(exampleIds);
  else if (exampleIds) reportError(`example: "${exampleIds.join(',')}"; expected team or single.`);
}

/** The list of imported traces, with an overview if the latest import has several runs. */
function Library(): ReactNode {
  const { sources, choosing, isUnused } = useStore(library);
  if (isUnused) return null;
  const source = choosing === 'open' ? findRunSource(sources) : undefined;
  return source ? <RunsPage source={source} earlier={sources.slice(1)} /> : <Chooser />;
}

function onPaste({ target, clipboardData }: ClipboardEvent): void {
  if (!clipboardData || (target instanceof Element && target.closest('input, textarea, dialog'))) return;
  const text = clipboardData.getData('text');
  if (clipboardData.files.length > 0) openOrJoin([...clipboardData.files]).catch(reportError);
  else if (text) openText(text).catch(reportError);
}

const onDrop = (transfer: DataTransfer): void =>
  void droppedFiles(transfer).then(openOrJoin).catch(reportError);

/** The Traces section: the open traces or else the list of imports. Files can be dropped or pasted anywhere on it. */
export function TracesPage({ hash, visit }: Route): ReactNode {
  // While the user is choosing a trace, to open or to compare, the list takes the place of those that are open.
  const shown = useStore(library, (state) => (state.choosing ? null : state.shown));
  const isDragging = useDropAndPaste(onDrop, onPaste);
  // The trace's name stays out of the title, which browsers keep in their history.
  usePageTitle('Traces');
  useEffect(() => openLink({ hash, visit }), [hash, visit]);
  useEffect(() => {
    addEventListener('popstate', followHistory);
    return () => removeEventListener('popstate', followHistory);
  }, []);
  return (
    <div className={isDragging ? 'traces traces-dragging' : 'traces'}>
      <StatusBar />
      <ScoreRefusal />
      {shown ? <Workspace traces={shown} /> : <Library />}
      <WorkflowDialog />
    </div>
  );
}
