import { type ReactNode, useState } from 'react';
import { useStore } from 'zustand';
import { PlaybackClock } from '../session/clock.ts';
import { findRunSource } from './store/grouping.ts';
import { choose, endComparison, library, type ShownTrace } from './store/library.ts';
import { formatLabels } from '../../traces/formats.ts';
import { AgentKeyPicker } from './AgentKeyPicker.tsx';
import type { Focus } from './focus.ts';
import { ImportWarnings } from './ImportWarnings.tsx';
import { SimulateButton } from './SimulateButton.tsx';
import { Summary } from './Summary.tsx';
import { TraceColumn, type TraceView } from './TraceColumn.tsx';
import { TraceInspector } from './TraceInspector.tsx';
import { TraceTransport } from './TraceTransport.tsx';
import { WorkflowButton } from './workflow/WorkflowDialog.tsx';

/** One trace, or two side by side on one clock. */
export function Workspace({ traces }: { traces: readonly ShownTrace[] }): ReactNode {
  const [clock] = useState(() => new PlaybackClock());
  const [chosenView, setView] = useState<TraceView | null>(null);
  const view = chosenView ?? (traces.some(({ replay }) => replay.edges.length > 0) ? 'network' : 'calls');
  const [chosen, setFocus] = useState<Focus | null>(null);
  const isShown = ({ id, source }: ShownTrace): boolean =>
    traces.some(
      (trace) =>
        trace.id === id &&
        trace.source.connection === source.connection &&
        trace.source.agentKey === source.agentKey,
    );
  const focus = chosen && isShown(chosen.trace) ? chosen : null;
  const compares = traces.length > 1;
  const hasOverview = useStore(library, ({ sources }) => findRunSource(sources) !== undefined);
  const [{ source }] = traces;
  const { name, format, file, agentSources } = traces[0].replay.totals;
  return (
    <>
      <div className="traces-bar">
        <h1>{compares ? 'Comparison' : name}</h1>
        {!compares && (
          <span className="muted">
            {formatLabels[format]}
            {hasOverview && file && `, ${file.split('/').slice(-2).join('/')}`}
          </span>
        )}
        <div className="traces-actions">
          <button type="button" className="button" onClick={() => choose('open')}>
            {hasOverview ? 'All runs' : 'Open another'}
          </button>
          <button
            type="button"
            className="button"
            onClick={compares ? endComparison : () => choose('compare')}
          >
            {compares ? 'End comparison' : 'Compare'}
          </button>
          {!compares &&
            (source.hasWorkflow ? <WorkflowButton source={source} /> : <SimulateButton trace={traces[0]} />)}
        </div>
      </div>
      <div className="traces-body">
        {traces.map((trace, index) => (
          <TraceColumn
            key={index}
            traces={traces}
            index={index}
            clock={clock}
            view={view}
            onView={setView}
            focus={focus?.trace === trace ? focus : null}
            onSelect={(target) => setFocus(target && { trace, target })}
          />
        ))}
        <div className="traces-side">
          {focus && (
            <TraceInspector
              focus={focus}
              isCurrent={traces.includes(focus.trace)}
              clock={clock}
              onFocus={setFocus}
            />
          )}
          <ImportWarnings sources={traces.map(({ source }) => source)} />
          <Summary traces={traces} onFocus={setFocus} />
          {!compares && <AgentKeyPicker source={source} used={agentSources} />}
        </div>
      </div>
      <TraceTransport traces={traces} clock={clock} />
    </>
  );
}
