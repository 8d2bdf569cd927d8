import { type ReactNode, useMemo, useState } from 'react';
import { emptyRecording } from '../../../../engine/contract/recording.ts';
import { PlaybackClock } from '../../../../app/session/clock.ts';
import { RunData } from '../../../../app/session/runData.ts';
import type { GroupSummary } from '../../groups/report.ts';
import { formatCount } from '../../../../app/common/format.ts';
import { Picker } from '../../../../app/views/drawing/ToolbarControls.tsx';
import { NetworkView } from '../../../../app/views/network/NetworkView.tsx';

/** The agents of all runs or of one group, joined by name, with the handoffs between them. */
export function MergedGraph({
  overall,
  groups,
}: {
  overall: GroupSummary;
  groups: readonly GroupSummary[];
}): ReactNode {
  const [clock] = useState(() => new PlaybackClock());
  const [toolbarTarget, setToolbarTarget] = useState<HTMLElement | null>(null);
  const [chosen, setChosen] = useState(overall.name);
  const { name, graph, runs } = groups.find((group) => group.name === chosen) ?? overall;
  const data = useMemo(
    () => new RunData({ ...emptyRecording(graph.names.length, 1), names: graph.names }),
    [graph],
  );
  const edges = useMemo(
    () => graph.links.map(({ handoffs, ...link }) => ({ ...link, weight: handoffs, unit: 'handoff' })),
    [graph],
  );
  return (
    <section className="traces-figure" aria-label="Merged agent graph">
      <div className="traces-tabs">
        <Picker
          label="Agents of"
          value={name}
          options={[overall, ...groups].map((group) => ({ id: group.name, label: group.name }))}
          onChange={setChosen}
        />
        {graph.omittedAgents > 0 && (
          <span className="muted">{formatCount(graph.omittedAgents, 'rare agent')} not shown</span>
        )}
        <div ref={setToolbarTarget} />
      </div>
      <div className="traces-view">
        <NetworkView
          compact
          data={data}
          clock={clock}
          edges={edges}
          toolbarTarget={toolbarTarget}
          caption={`${name}: handoffs summed over ${formatCount(runs, 'run')}`}
        />
      </div>
    </section>
  );
}
