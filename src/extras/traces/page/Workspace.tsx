import { type ReactNode, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { PlaybackClock } from '../../../app/session/clock.ts';
import { findRunSource } from './store/grouping.ts';
import { choose, endComparison, isExample, library, type ShownTrace } from './store/library.ts';
import { formatLabels } from '../formats.ts';
import { AgentKeyPicker } from './AgentKeyPicker.tsx';
import type { Focus } from './focus.ts';
import { ImportWarnings } from './ImportWarnings.tsx';
import { OpenButtons } from './OpenButtons.tsx';
import { Summary } from './Summary.tsx';
import { listViews, TraceColumn, type TraceView } from './TraceColumn.tsx';
import { TraceInspector } from './TraceInspector.tsx';
import { TraceTransport } from './TraceTransport.tsx';
import { useWhatIf } from './whatIf/useWhatIf.ts';
import { Savings, WhatIfControls } from './whatIf/WhatIfControls.tsx';
import { WorkflowButton } from './workflow/WorkflowDialog.tsx';

/** The view with which traces open. A live trace is still growing, so it does not open on the what-if replay. */
function defaultView(traces: readonly ShownTrace[]): TraceView {
  if (listViews(traces).includes('what if') && traces[0].source.origin !== 'live') return 'what if';
  return traces.some(({ replay }) => replay.edges.length > 0) ? 'network' : 'calls';
}

/** Whether two are versions of one trace, as a live one has. With other agent names it counts as another trace. */
const isSameTrace = (a: ShownTrace, b: ShownTrace): boolean =>
  a.id === b.id && a.source.connection === b.source.connection && a.source.agentKey === b.source.agentKey;

function TitleBar({ traces }: { traces: readonly ShownTrace[] }): ReactNode {
  const compares = traces.length > 1;
  // Whether the latest import has several runs, and so a page that lists them.
  const hasOverview = useStore(library, ({ sources }) => findRunSource(sources) !== undefined);
  const [{ source, replay }] = traces;
  const isSample = !compares && isExample(source.origin);
  const { name, format, file } = replay.totals;
  return (
    <div className="traces-bar">
      <h1>{compares ? 'Comparison' : name}</h1>
      {!compares && (
        <span className="muted">
          {isSample ? 'A sample. Drop your own here; it is never uploaded.' : formatLabels[format]}
          {hasOverview && file && `, ${file.split('/').slice(-2).join('/')}`}
        </span>
      )}
      <div className="traces-actions">
        {isSample && <OpenButtons />}
        <button type="button" className="button" onClick={() => choose('open')}>
          {hasOverview ? 'All runs' : 'Open another'}
        </button>
        <button type="button" className="button" onClick={compares ? endComparison : () => choose('compare')}>
          {compares ? 'End comparison' : 'Compare'}
        </button>
        {!compares && source.hasWorkflow && <WorkflowButton source={source} />}
      </div>
    </div>
  );
}

/** The page for open traces: one, or two side by side on one clock, with a side column of details and totals. */
export function Workspace({ traces }: { traces: readonly ShownTrace[] }): ReactNode {
  const [clock] = useState(() => new PlaybackClock());
  // Playing the trace that is about to be replaced would take the processor from the import.
  const isImporting = useStore(library, ({ loading }) => loading !== null);
  useEffect(() => (isImporting ? clock.suspend() : undefined), [clock, isImporting]);
  const [chosenView, setView] = useState<TraceView | null>(null);
  const view = chosenView && listViews(traces).includes(chosenView) ? chosenView : defaultView(traces);
  const [first] = traces;
  // The user's what-if changes are kept while another view is shown.
  const whatIfState = useWhatIf(first, view === 'what if');
  const whatIf = view === 'what if' ? whatIfState : null;
  // The focus is what the user has selected in one of the traces. It applies only while that trace is shown.
  const [lastFocus, setFocus] = useState<Focus | null>(null);
  const isFocusShown = lastFocus !== null && traces.some((trace) => isSameTrace(trace, lastFocus.trace));
  const focus = isFocusShown ? lastFocus : null;
  return (
    <>
      <TitleBar traces={traces} />
      <div className="traces-body">
        {traces.map((trace, index) => (
          <TraceColumn
            key={index}
            traces={traces}
            index={index}
            clock={clock}
            view={view}
            whatIf={whatIf}
            onView={setView}
            focus={focus?.trace === trace ? focus : null}
            onSelect={(target) => setFocus(target && { trace, target })}
          />
        ))}
        <div className="traces-side">
          {whatIf && <WhatIfControls {...whatIf} />}
          {focus && (
            <TraceInspector
              focus={focus}
              isCurrent={traces.includes(focus.trace)}
              clock={clock}
              onFocus={setFocus}
            />
          )}
          {whatIf && <Savings {...whatIf} />}
          <ImportWarnings sources={traces.map(({ source }) => source)} />
          <Summary traces={traces} onFocus={setFocus} />
          {traces.length === 1 && (
            <AgentKeyPicker source={first.source} used={first.replay.totals.agentSources} />
          )}
        </div>
      </div>
      <TraceTransport traces={traces} clock={clock} />
    </>
  );
}
