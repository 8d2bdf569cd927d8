import { ChevronDown, X } from 'lucide-react';
import { type ReactNode, useLayoutEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import { degree, minHubDegree } from '../../../engine/contract/graph.ts';
import { defaultWindow } from '../../../findings/runs/trailingWindow.ts';
import { focusMainView } from '../../common/focus.ts';
import { formatTime } from '../../common/format.ts';
import { usePending } from '../../common/pending.ts';
import type { LiveSession } from '../../session/liveSession.ts';
import type { ChartAxis } from '../../views/charts/draw/types.ts';
import { runColour } from '../../views/drawing/draw/palette.ts';
import { Ranking } from '../../views/eachAgent/draw/ranking.ts';
import { EachAgentChart } from '../../views/eachAgent/EachAgentChart.tsx';
import { useCaption, useController, usePlayground, useRunLabels } from '../context.ts';
import { useLiveRuns } from '../useLiveRuns.ts';
import { type AgentReading, watchAgents } from './store/agentFeed.ts';
import { type AgentValue, isShare, listAgentValues } from './store/agentValues.ts';

/** By run, the sessions of those that are in the picture, so that a click on a bar can select its agent there. */
function useShownSessions(): (LiveSession | undefined)[] {
  const { view, pinned } = usePlayground('document');
  const hiddenRuns = usePlayground('hiddenRuns');
  const showsSeveral = view.main === 'compare' || view.main === 'charts';
  const all = [0, ...pinned.map((_, i) => i + 1)];
  const shown = showsSeveral ? all.filter((run) => !hiddenRuns.includes(run)) : [0];
  const runs = useLiveRuns(shown);
  const sessions = all.map((run) => (shown.includes(run) ? runs[run]?.session : undefined));
  return useShallow((same: typeof sessions) => same)(sessions);
}

interface ValueMenuProps {
  values: readonly AgentValue[];
  chosen: AgentValue;
}

function ValueMenu({ values, chosen }: ValueMenuProps): ReactNode {
  const controller = useController();
  const toOption = ({ id, label }: AgentValue): ReactNode => (
    <option key={id} value={id}>
      {label}
    </option>
  );
  const shares = values.filter(isShare);
  return (
    <span className="each-agent-menu">
      <span aria-hidden>
        {chosen.label}
        <ChevronDown />
      </span>
      <select
        className="select"
        aria-label="Value of each agent"
        value={chosen.id}
        onChange={({ target }) => controller.setView({ agentValue: target.value })}
      >
        {values.filter((value) => !isShare(value)).map(toOption)}
        {shares.length > 0 && <optgroup label="Share of the time">{shares.map(toOption)}</optgroup>}
      </select>
    </span>
  );
}

function valueAxis({ value, isRecent }: AgentReading): ChartAxis {
  const { label } = value;
  if ('count' in value) return { label, unit: isRecent ? '/s' : '' };
  return isShare(value) ? { label, unit: '%', include: [100] } : { label };
}

function describePeriod({ value, isRecent, isSinceStart, seconds }: AgentReading, horizon: number): string {
  if (!isRecent) return 'count' in value ? 'total since start' : 'now';
  const period = isSinceStart ? 'since start' : `last ${formatTime(seconds, horizon)}`;
  if ('count' in value) return `per second, ${period}`;
  return `${isShare(value) ? '% of the time' : 'mean'}, ${period}`;
}

const lacksMessages = ({ value, runs }: AgentReading): boolean =>
  'count' in value && runs.every(({ values }) => values.every((count) => count === 0));

/** The chart Each agent, for the runs in the picture. */
export function EachAgent(): ReactNode {
  const controller = useController();
  const { view, display } = usePlayground('document');
  const horizon = usePlayground('horizon');
  const selection = usePlayground('selection');
  const labels = useRunLabels();
  const caption = useCaption();
  const isDragged = useStore(controller.slider.isMoving);
  const sessions = useShownSessions();
  const values = useMemo(
    () =>
      listAgentValues(
        sessions.flatMap((session) => session?.data.recording.channels ?? []),
        display?.labels,
      ),
    [sessions, display?.labels],
  );
  const value = values.find(({ id }) => id === view.agentValue) ?? values[0];
  // A window of 0 means since the start, which would hide who is overloaded now.
  const seconds = view.window || defaultWindow(horizon);
  const [reading, setReading] = useState<AgentReading>();
  useLayoutEffect(() => watchAgents({ sessions, value, seconds }, setReading), [sessions, value, seconds]);
  const rankings = useMemo(() => reading?.runs.map((one) => new Ranking(one.values)) ?? [], [reading]);
  usePending(!reading);
  if (!reading) return null;

  function close(): void {
    // The pressed button goes.
    focusMainView();
    controller.setView({ eachAgent: undefined });
  }
  return (
    <EachAgentChart
      axis={valueAxis(reading)}
      period={describePeriod(reading, horizon)}
      emptyNote={lacksMessages(reading) ? 'No messages in this period' : undefined}
      groups={reading.runs.map(({ run, session: { data } }, i) => ({
        run,
        label: labels[run] ?? '',
        colour: runColour(run),
        ranking: rankings[i],
        nameAgent: (agent) => data.agentName(agent),
        isHub: (agent) => degree(data.graph, agent) >= minHubDegree(data.graph),
      }))}
      selected={selection?.kind === 'agent' ? { run: selection.run ?? 0, agent: selection.agent } : undefined}
      onSelect={({ run, agent }) => controller.select({ kind: 'agent', agent, ...(run > 0 && { run }) })}
      holdsAxis={isDragged}
      menu={<ValueMenu values={values} chosen={value} />}
      caption={caption}
      actions={
        <button type="button" className="viz-button on-hover" aria-label="Close Each agent" onClick={close}>
          <X />
        </button>
      }
    />
  );
}
