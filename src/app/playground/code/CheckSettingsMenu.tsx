import { Settings2 } from 'lucide-react';
import type { ReactNode } from 'react';
import { parseTypedNumber } from '../../common/store/typedNumber.ts';
import { findSettingsError } from '../../../document/links/checkSettings.ts';
import { type ProtocolGoal, protocolGoals } from '../../../engine/contract/program.ts';
import { CHECK_DEFAULTS, type CheckSettings, faultKinds, faultNames } from '../../../programs/check.ts';
import { capitalize } from '../../common/format.ts';
import { DraftInput } from '../../common/controls/DraftInput.tsx';
import { useController, usePlayground } from '../context.ts';
import { Menu } from '../../common/Menu.tsx';

const numberLabels = {
  runs: 'Runs',
  faultSeconds: 'Faults last (s)',
  settleSeconds: 'Time to recover (s)',
  maxMessages: 'Message budget',
  maxLatency: 'Latency budget (s)',
} as const;

function Fields(): ReactNode {
  const controller = useController();
  const { check = {} } = usePlayground('document').view;
  const shown = { faults: CHECK_DEFAULTS.faults, ...check };
  function change(patch: CheckSettings): void {
    const error = findSettingsError(patch);
    if (error) throw error;
    const fields = Object.entries({ ...check, ...patch }).filter(([, value]) => value !== undefined);
    controller.setView({ check: Object.fromEntries(fields) });
  }
  function toggleFault(toggled: (typeof faultKinds)[number], isOn: boolean): void {
    change({ faults: faultKinds.filter((kind) => (kind === toggled ? isOn : shown.faults.includes(kind))) });
  }
  return (
    <div className="code-menu code-settings">
      {faultKinds.map((kind) => (
        <label key={kind}>
          {capitalize(faultNames[kind])}
          <input
            type="checkbox"
            checked={shown.faults.includes(kind)}
            onChange={({ target }) => toggleFault(kind, target.checked)}
          />
        </label>
      ))}
      {(Object.keys(numberLabels) as (keyof typeof numberLabels)[]).map((key) => (
        <label key={key}>
          {numberLabels[key]}
          <DraftInput
            className="control-value"
            name={numberLabels[key]}
            placeholder={key in CHECK_DEFAULTS ? 'Auto' : 'None'}
            text={String(shown[key] ?? '')}
            onCommit={(text) => change({ [key]: text.trim() === '' ? undefined : parseTypedNumber(text) })}
          />
        </label>
      ))}
      <label>
        Must solve
        <select
          className="select"
          value={check.goal ?? ''}
          onChange={({ target }) => change({ goal: (target.value || undefined) as ProtocolGoal | undefined })}
        >
          <option value="">What it reports</option>
          {protocolGoals.map((goal) => (
            <option key={goal} value={goal}>
              {capitalize(goal)}
            </option>
          ))}
        </select>
      </label>
    </div>
  );
}

/** The Code tab's menu of options for Check: which faults to inject, how many runs, and the budgets and goal. */
export function CheckSettingsMenu(): ReactNode {
  return (
    <Menu className="icon-button" name="Check settings" label={<Settings2 />}>
      <Fields />
    </Menu>
  );
}
