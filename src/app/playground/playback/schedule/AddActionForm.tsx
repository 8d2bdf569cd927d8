import { type SubmitEvent, type ReactNode, useMemo, useState } from 'react';
import type { Value } from '../../../../engine/contract/params.ts';
import { errorText } from '../../../../engine/contract/values.ts';
import { roundNoise } from '../../../../document/quantity.ts';
import type { PlaygroundController } from '../../store/controller.ts';
import { withAliases } from '../../store/aliases.ts';
import { withAgentName } from '../../../session/genericCommands.ts';
import { describeCommand } from '../../../../document/markers.ts';
import { listChoices } from './store/choices.ts';
import { addCommands, applyEdit } from './store/edits.ts';
import { closingCommand } from './store/items.ts';
import { findAgentByName, listAgentNames } from '../../../session/findAgents.ts';
import type { RunData } from '../../../session/runData.ts';
import { announce } from '../../../common/store/announce.ts';
import { ParameterControl } from '../../../common/controls/ParameterControl.tsx';
import { Select } from '../../../common/controls/Select.tsx';
import { useController, useSession } from '../../context.ts';
import { FOREVER, formatSeconds, parseDuration, parseTime, snapTime } from './seconds.ts';

/** Larger runs get a text field instead of a list. */
const MAX_LISTED_AGENTS = 300;
/** The suggested time is this share of the timeline after the playhead. */
const LEAD = 0.1;

function AgentField({ data, initial }: { data: RunData; initial: number }): ReactNode {
  if (data.n > MAX_LISTED_AGENTS)
    return (
      <input id="schedule-agent" className="input" name="agent" defaultValue={data.agentName(initial)} />
    );
  return (
    <select id="schedule-agent" className="select" name="agent" defaultValue={initial}>
      {Array.from({ length: data.n }, (_, agent) => (
        <option key={agent} value={agent}>
          {data.agentName(agent)}
        </option>
      ))}
    </select>
  );
}

function parseAgent(data: RunData, text: string): number {
  if (data.n <= MAX_LISTED_AGENTS) return Number(text);
  const agent = findAgentByName(listAgentNames(data), text);
  if (agent >= 0) return agent;
  throw new RangeError(`Agent: "${text}"; expected the name of an agent, such as ${data.agentName(0)}.`);
}

/** The agent and time with which the form starts. Its first action is Crash, which needs a running agent. */
function suggestTarget(
  { state, clock }: PlaygroundController,
  data: RunData,
): { agent: number; time: number } {
  const { selection, horizon } = state;
  const time = snapTime(Math.min(horizon, clock.time + LEAD * horizon), horizon);
  const alive = data.aliveAt(clock.time);
  if (selection?.kind === 'agent' && alive[selection.agent]) return { agent: selection.agent, time };
  return { agent: Math.max(0, alive.indexOf(1)), time };
}

/** Schedules one action: what, for whom, when and for how long. */
export function AddActionForm({ takesFocus }: { takesFocus: boolean }): ReactNode {
  const controller = useController();
  const session = useSession();
  const { data } = session;
  const choices = useMemo(() => listChoices(session), [session]);
  const [index, setIndex] = useState(0);
  // The action's own parameter, such as a slowdown factor. Null stands for its default.
  const [value, setValue] = useState<Value | null>(null);
  const [error, setError] = useState('');
  const [initial] = useState(() => suggestTarget(controller, data));
  const choice = choices[index];
  // Whether the action's effect lasts, and so can have a duration. The agent and the times make no difference.
  const canEnd = closingCommand({ ...choice.create(0), time: 0 }, 0) !== undefined;

  async function submit(event: SubmitEvent<HTMLFormElement>): Promise<void> {
    event.preventDefault();
    const fields = new FormData(event.currentTarget);
    const read = (name: string): string => String(fields.get(name) ?? '').trim();
    try {
      const time = parseTime(read('time'));
      const duration = parseDuration(read('duration'));
      const action = choice.create(parseAgent(data, read('agent')), value ?? choice.value?.default);
      const command = { time, ...withAliases(controller.state, withAgentName(data.recording, action)) };
      const closing = duration > 0 ? closingCommand(command, roundNoise(time + duration)) : undefined;
      const { catalog, document } = controller.state;
      const label = describeCommand(
        catalog,
        document.scenario,
        command,
        (one) => data.agentName(one),
        'present',
      );
      announce(`Added at ${formatSeconds(time)}: ${label}.`);
      await applyEdit(controller, addCommands(closing ? [command, closing] : [command]));
      setError('');
    } catch (problem) {
      setError(errorText(problem));
    }
  }

  return (
    <form className="schedule-form" aria-label="Add an action" onSubmit={submit}>
      <div className="schedule-field">
        <label htmlFor="schedule-action">Action</label>
        <Select
          id="schedule-action"
          value={index}
          options={choices.map(({ label }, option) => ({ value: option, label }))}
          data-autofocus={takesFocus || undefined}
          onChange={(option) => {
            setIndex(option);
            setValue(null);
          }}
        />
      </div>
      <div className="schedule-field">
        <label htmlFor="schedule-agent">Agent</label>
        <AgentField data={data} initial={initial.agent} />
      </div>
      <label className="schedule-field schedule-seconds">
        At
        <input className="input" name="time" autoComplete="off" defaultValue={formatSeconds(initial.time)} />
      </label>
      {canEnd && (
        <label className="schedule-field schedule-seconds">
          For
          <input className="input" name="duration" autoComplete="off" placeholder={FOREVER} />
        </label>
      )}
      {choice.value && (
        <ParameterControl param={choice.value} value={value ?? choice.value.default} onChange={setValue} />
      )}
      <button type="submit" className="button primary">
        Add
      </button>
      {error ? (
        <p className="control-error" role="alert">
          {error}
        </p>
      ) : (
        <p className="muted">{choice.help}</p>
      )}
    </form>
  );
}
