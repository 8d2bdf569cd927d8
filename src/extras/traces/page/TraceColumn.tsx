import { type CSSProperties, type ReactNode, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import type { PlaybackClock } from '../../../app/session/clock.ts';
import type { ShownTrace } from './store/library.ts';
import type { TraceTarget } from '../replay/inspect.ts';
import { widestName } from './draw/frame.ts';
import { Chart } from '../../../app/views/charts/Chart.tsx';
import type { FigureProps } from '../../../app/views/figure/FigureFrame.tsx';
import { NetworkView } from '../../../app/views/network/NetworkView.tsx';
import { ViewTabs } from '../../../app/common/controls/ViewTabs.tsx';
import { SequenceDiagram } from '../../../app/views/sequence/SequenceDiagram.tsx';
import { AgentTable } from './AgentTable.tsx';
import { CallTable } from './CallTable.tsx';
import { type Focus, LETTERS } from './focus.ts';
import { TraceTimeline } from './TraceTimeline.tsx';
import type { WhatIf } from './whatIf/useWhatIf.ts';
import { WhatIfView } from './whatIf/WhatIfView.tsx';

const VIEWS = ['what if', 'network', 'sequence', 'tokens', 'agents', 'calls'] as const;
export type TraceView = (typeof VIEWS)[number];

/** The what-if view is offered only for a single trace that has timestamps. */
export const listViews = (traces: readonly ShownTrace[]): TraceView[] =>
  VIEWS.filter((view) => view !== 'what if' || (traces.length === 1 && traces[0].replay.canReplay));

interface ColumnContext {
  /** All shown traces, which share their scales. */
  traces: readonly ShownTrace[];
  index: number;
  clock: PlaybackClock;
}

interface TraceColumnProps extends ColumnContext {
  view: TraceView;
  focus: Focus | null;
  whatIf: WhatIf | null;
  onView(view: TraceView): void;
  onSelect(target: TraceTarget | null): void;
}

function TokenChart({ traces, index, clock, ...figure }: ColumnContext & FigureProps): ReactNode {
  const time = useStore(clock.status, (status) => status.time);
  const { tokenSeries, recording } = traces[index].replay;
  const series = useMemo(() => tokenSeries.map((one) => ({ ...one, mark: 'step' as const })), [tokenSeries]);
  if (series.length === 0) return <p className="traces-empty">This trace does not record token usage.</p>;
  return (
    <Chart
      {...figure}
      x={{ label: 'Time', ...recording.timeAxis, include: traces.map(({ run }) => run.data.end) }}
      y={{
        label: 'Cumulative input and output tokens',
        include: traces.flatMap(({ replay }) => replay.tokenSeries.map(({ y }) => y[y.length - 1])),
      }}
      series={series}
      playhead={time}
      labels="direct"
    />
  );
}

/** The longest of the traces that measure time in the same unit as `trace`, which is seconds or steps. */
function findLongest(traces: readonly ShownTrace[], trace: ShownTrace): ShownTrace {
  const unitOf = ({ replay }: ShownTrace): string | undefined => replay.recording.timeAxis?.unit;
  return traces
    .filter((other) => unitOf(other) === unitOf(trace))
    .reduce((longest, other) => (other.run.data.end > longest.run.data.end ? other : longest));
}

/** The chosen view of one trace above its timeline. */
export function TraceColumn({
  traces,
  index,
  clock,
  view,
  focus,
  whatIf,
  onView,
  onSelect,
}: TraceColumnProps): ReactNode {
  const [toolbarTarget, setToolbarTarget] = useState<HTMLElement | null>(null);
  const { replay, run, source } = traces[index];
  const compact = traces.length > 1;
  const target = focus?.target ?? null;
  const figure = { toolbarTarget, caption: replay.totals.name };
  const runView = {
    ...figure,
    data: run.data,
    clock,
    compact,
    onSelect,
    selection: target?.kind === 'span' ? null : target,
  };
  const style = { '--rows': Math.max(...traces.map((trace) => trace.replay.rows.length)) } as CSSProperties;
  if (replay.participants.length === 0)
    return (
      <p className="traces-column traces-empty">
        This trace has no model, tool or agent spans. Check that LLM instrumentation is switched on.
      </p>
    );
  return (
    <div className="traces-column" style={style}>
      {compact && (
        <h2>
          {LETTERS[index]}: {replay.totals.name} <span className="muted">{source.fileName}</span>
        </h2>
      )}
      <div className="traces-tabs">
        <ViewTabs views={listViews(traces)} current={view} onChange={onView} />
        <div ref={setToolbarTarget} />
      </div>
      {view === 'what if' ? (
        <WhatIfView trace={traces[index]} whatIf={whatIf} clock={clock} focus={focus} onSelect={onSelect} />
      ) : (
        <>
          <div className="traces-view">
            {view === 'network' && <NetworkView {...runView} edges={replay.edges} />}
            {view === 'sequence' && <SequenceDiagram {...runView} />}
            {view === 'tokens' && <TokenChart {...figure} traces={traces} index={index} clock={clock} />}
            {view === 'calls' && (
              <CallTable
                replay={replay}
                selected={target?.kind === 'span' ? target.span : undefined}
                onSelect={(span) => onSelect({ kind: 'span', span })}
              />
            )}
            {view === 'agents' && (
              <AgentTable replay={replay} onSelect={(agent) => onSelect({ kind: 'agent', agent })} />
            )}
          </div>
          <TraceTimeline
            replay={replay}
            nameWidth={Math.max(...traces.map((trace) => widestName(trace.replay)))}
            scaleOf={findLongest(traces, traces[index]).run.data}
            clock={clock}
            selection={target}
            highlightedSpans={focus?.finding?.spans}
            onSelect={onSelect}
          />
        </>
      )}
    </div>
  );
}
