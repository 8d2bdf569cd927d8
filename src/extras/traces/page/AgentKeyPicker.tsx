import type { ReactNode } from 'react';
import { identifyAgents, type TraceSource } from './store/library.ts';
import { Picker } from '../../../app/views/drawing/ToolbarControls.tsx';

const AUTOMATIC = '';

/** Says how agents were identified in the given traces, and offers the import's other attributes. */
export function AgentKeyPicker({
  source,
  used,
}: {
  source: TraceSource;
  used: readonly string[];
}): ReactNode {
  const { agentKey, agentKeys } = source;
  const keys = [...new Set(agentKey ? [agentKey, ...agentKeys] : agentKeys)];
  return (
    <div className="traces-agent-key">
      {keys.length > 0 && (
        <Picker
          label="Identify agents by"
          value={agentKey ?? AUTOMATIC}
          options={[{ id: AUTOMATIC, label: 'Automatic' }, ...keys.map((id) => ({ id, label: id }))]}
          onChange={(key) => void identifyAgents(source, key || undefined)}
        />
      )}
      <span className="muted">
        {used.length > 0
          ? `Agents are identified by ${[...new Set(used)].join(', ')}.`
          : 'No agent is named.'}
      </span>
    </div>
  );
}
