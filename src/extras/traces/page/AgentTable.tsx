import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { priceStore, toPricing } from './store/prices.ts';
import type { AgentSummary } from '../analysis/agents.ts';
import { computeCost } from '../analysis/cost.ts';
import { atLeast, formatDuration, formatInteger, formatKnownCost, formatKnownShare } from '../display.ts';
import type { Replay } from '../replay/replay.ts';
import { type Column, SortableTable } from './SortableTable.tsx';

const numeric = (
  label: string,
  value: (agent: AgentSummary) => number | null,
  format = formatInteger,
): Column<AgentSummary> => ({
  label,
  value,
  render: (agent) => format(value(agent)),
});

/** A trace's calls, tokens, time and cost by agent. */
export function AgentTable({
  replay,
  onSelect,
}: {
  replay: Replay;
  onSelect(agent: number): void;
}): ReactNode {
  const pricing = toPricing(useStore(priceStore));
  const { agents, participants, inputIsLowerBound, outputIsLowerBound } = replay;
  const columns: Column<AgentSummary>[] = [
    {
      label: 'Agent',
      isText: true,
      value: ({ name }) => name,
      render: ({ id, name }) => (
        <button
          type="button"
          className="link"
          onClick={() => onSelect(participants.findIndex((one) => one.id === id))}
        >
          {name}
        </button>
      ),
    },
    numeric('Model calls', (agent) => agent.llmCalls),
    numeric('Tool calls', (agent) => agent.toolCalls),
    numeric(
      'Input tokens',
      (agent) => agent.inputTokens,
      (tokens) => atLeast(formatInteger(tokens), inputIsLowerBound),
    ),
    numeric(
      'Output tokens',
      (agent) => agent.outputTokens,
      (tokens) => atLeast(formatInteger(tokens), outputIsLowerBound),
    ),
    numeric('Cache share', (agent) => agent.cacheShare, formatKnownShare),
    numeric('Model time', (agent) => agent.modelSeconds, formatDuration),
    numeric('Tool time', (agent) => agent.toolSeconds, formatDuration),
    numeric('Waiting', (agent) => agent.waitingSeconds, formatDuration),
    {
      label: 'Cost',
      value: ({ bill }) => computeCost(bill, pricing).knownDollars,
      render: ({ bill }) => formatKnownCost(computeCost(bill, pricing), outputIsLowerBound),
    },
  ];
  return <SortableTable name="Agents" columns={columns} rows={agents} />;
}
