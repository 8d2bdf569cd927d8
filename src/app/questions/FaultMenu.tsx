import { Zap } from 'lucide-react';
import type { ReactNode } from 'react';
import { nextSlot } from './store/changes.ts';
import { type FaultPreset, faultPatch, faultPresets, lastingEffect } from './store/faults.ts';
import { Menu } from '../common/Menu.tsx';
import { useController, usePlayground } from '../playground/context.ts';
import { useQuestion } from './context.ts';

/** The share of the timeline that an added fault lasts. */
const FAULT_SHARE = 0.2;

/** Adds a fault to the question itself, so that the Curve and Map are measured with it. */
export function FaultMenu(): ReactNode {
  const { clock } = useController();
  const end = usePlayground('horizon');
  const selection = usePlayground('selection');
  const [{ question, setting }, model] = useQuestion();
  const { architecture, environment } = question.scenario;
  const has = { work: architecture !== undefined, messages: environment.id !== 'tasks' };
  const agent = selection?.kind === 'agent' ? selection.agent : undefined;

  function add(preset: FaultPreset): void {
    const fault = {
      start: clock.time < end ? clock.time : 0,
      duration: FAULT_SHARE * end,
      agent,
    };
    void model.editChanges((changes) => ({
      ...changes,
      ...faultPatch(nextSlot(question, { ...setting, changes }, 'faults'), preset, fault),
    }));
  }

  return (
    <Menu
      label={
        <>
          <Zap /> Faults
        </>
      }
    >
      <p className="playground-menu-note muted">
        Starts at the current time in every design and seed. Adjust it under All parameters. For this run
        only, select an agent.
      </p>
      {faultPresets
        .filter(({ needs }) => !needs || has[needs])
        .map((preset) => (
          <button key={preset.id} type="button" className="menu-item" onClick={() => add(preset)}>
            {preset.label}{' '}
            <small className="muted">{lastingEffect(question.id, setting.design, preset)}</small>
          </button>
        ))}
    </Menu>
  );
}
