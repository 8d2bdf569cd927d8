import type { ReactNode } from 'react';
import { formatDuration } from '../../display.ts';
import type { TraceTarget } from '../../replay/inspect.ts';
import { IGNORES_SHARING, ONE_RUN, UNKNOWN_WAITS } from '../../whatIf/describe.ts';
import type { PlaybackClock } from '../../../../app/session/clock.ts';
import { widestName } from '../draw/frame.ts';
import type { Focus } from '../focus.ts';
import type { ShownTrace } from '../store/library.ts';
import { TraceTimeline } from '../TraceTimeline.tsx';
import type { WhatIf } from './useWhatIf.ts';
import { describeResult, listChanges } from './wording.ts';
import './whatIf.css';

interface WhatIfViewProps {
  trace: ShownTrace;
  whatIf: WhatIf | null;
  clock: PlaybackClock;
  focus: Focus | null;
  onSelect(selection: TraceTarget | null): void;
}

/** The index in `options.targets` of the agent or tool that a selection in the timeline belongs to, or -1. */
function targetOf({ options }: WhatIf, selection: TraceTarget | null): number {
  if (selection?.kind === 'agent') return options.targetOfAgent[selection.agent];
  if (selection?.kind === 'span') return options.targetOfSpan[selection.span];
  return -1;
}

/** A trace's recorded timeline above a replay with the user's changes, such as a faster tool, on one time scale. */
export function WhatIfView({ trace, whatIf, clock, focus, onSelect }: WhatIfViewProps): ReactNode {
  const { replay, run } = trace;
  const result = whatIf?.result;
  const { targets = [], humanSeconds = 0, caveats = [] } = whatIf?.options ?? {};
  const recordedSeconds = replay.totals.durationSeconds ?? 0;
  const secondsWithoutHuman = recordedSeconds - humanSeconds;
  const saved = result ? recordedSeconds - result.seconds.value : 0;
  const longerRun = result && result.run.data.end > run.data.end ? result.run : run;

  /** Selecting an agent or a call also chooses the agent or tool that the what-if controls change. */
  function select(selection: TraceTarget | null): void {
    const target = whatIf ? targetOf(whatIf, selection) : -1;
    if (target >= 0) whatIf?.update({ selected: target });
    onSelect(selection);
  }

  const shared = {
    clock,
    nameWidth: widestName(replay),
    scaleOf: longerRun.data,
    selection: focus?.target ?? null,
    highlightedSpans: focus?.finding?.spans,
    onSelect: select,
  };
  return (
    <div className="what-if">
      <p className="what-if-result" role="status" aria-label="Result of the replay">
        {result && describeResult(result, targets, recordedSeconds, secondsWithoutHuman)}
      </p>
      {caveats.length > 0 && <p className="what-if-caveats">{caveats.join(' ')}</p>}
      <TraceTimeline
        {...shared}
        replay={replay}
        heading={`Recorded: ${formatDuration(secondsWithoutHuman)}`}
        subheading={
          humanSeconds > 0 ? `without ${formatDuration(humanSeconds)} of waiting for a human` : undefined
        }
        renderWhatIf={(timeWindow) =>
          result && (
            <TraceTimeline
              {...shared}
              replay={result.replay}
              heading={`Replayed: ${formatDuration(result.seconds.value - humanSeconds)}`}
              subheading={listChanges(result.changes, targets).join(', ')}
              recorded={{ timeWindow, end: run.data.end, saved }}
            />
          )
        }
      />
      <p className="what-if-note muted">
        {ONE_RUN} {IGNORES_SHARING} {result?.isAmbiguous && UNKNOWN_WAITS}
      </p>
    </div>
  );
}
