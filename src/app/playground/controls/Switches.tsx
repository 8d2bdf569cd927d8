/** The controls that a document declares: its alternatives, and its obstacles with their remedies. */
import { Check, Play } from 'lucide-react';
import { type ReactNode, useId } from 'react';
import { useStore } from 'zustand';
import type { Alternatives, NamedSwitch, Obstacle } from '../../../content/documents/display.ts';
import type { TryAction } from '../../../content/examples/example.ts';
import type { Value } from '../../../engine/contract/params.ts';
import { showError } from '../../common/store/errors.ts';
import { Tooltip } from '../../common/Tooltip.tsx';
import { useController } from '../context.ts';
import type { PlaygroundController } from '../store/controller.ts';
import { currentSettings } from '../store/state.ts';
import { isSwitchedOn, nextSwitch, switchValue } from '../store/switches.ts';
import './switches.css';

function flip(controller: PlaygroundController, one: NamedSwitch, isOn: boolean): void {
  const actions = isOn && one.action ? [one.action] : [];
  controller.apply({ set: { [one.path]: switchValue(one, isOn) }, actions }).catch(showError);
}

function Switch({ one, kind }: { one: NamedSwitch; kind: 'obstacle' | 'remedy' }): ReactNode {
  const controller = useController();
  const helpId = useId();
  const isOn = useStore(controller.store, (state) =>
    isSwitchedOn(state.catalog, currentSettings(state), one),
  );
  return (
    <Tooltip text={one.help} className={`switches-${kind}`}>
      <label>
        <input
          type="checkbox"
          role="switch"
          checked={isOn}
          aria-checked={isOn}
          aria-describedby={helpId}
          onChange={({ target }) => flip(controller, one, target.checked)}
        />
        {one.label}
      </label>
      <span id={helpId} hidden>
        {one.help}
      </span>
    </Tooltip>
  );
}

interface ObstacleTableProps {
  obstacles: readonly Obstacle[];
  /** The switches to show, since a lesson may offer only some. */
  paths: readonly string[];
}

export function ObstacleTable({ obstacles, paths }: ObstacleTableProps): ReactNode {
  const isOffered = ({ path }: NamedSwitch): boolean => paths.includes(path);
  const rows = obstacles.filter((obstacle) => isOffered(obstacle) || isOffered(obstacle.remedy));
  if (rows.length === 0) return null;
  return (
    <div className="switches" role="group" aria-label="Obstacles and remedies">
      <div className="switches-head" aria-hidden>
        <span>Obstacle</span>
        <span>Remedy</span>
      </div>
      {rows.map((obstacle) => (
        <div key={obstacle.path}>
          {isOffered(obstacle) ? <Switch one={obstacle} kind="obstacle" /> : <span>{obstacle.label}</span>}
          {isOffered(obstacle.remedy) && <Switch one={obstacle.remedy} kind="remedy" />}
        </div>
      ))}
    </div>
  );
}

export function AlternativePicker({
  label,
  path,
  options,
  value,
}: Alternatives & { value: Value }): ReactNode {
  const controller = useController();
  const labelId = useId();
  return (
    <div className="alternatives" data-path={path}>
      <span id={labelId}>{label}</span>
      <div className="segments" role="group" aria-labelledby={labelId}>
        {Object.entries(options).map(([option, text]) => (
          <button
            key={option}
            type="button"
            aria-pressed={option === value}
            onClick={() => option !== value && controller.setParameter(path, option).catch(showError)}
          >
            {text}
          </button>
        ))}
      </div>
    </div>
  );
}

/** A Try button that leads through the obstacles and their remedies. */
export function SwitchSuggestion({
  obstacles,
  action,
}: {
  obstacles: readonly Obstacle[];
  action?: TryAction;
}): ReactNode {
  const controller = useController();
  const next = useStore(controller.store, (state) =>
    nextSwitch(state.catalog, currentSettings(state), obstacles, action?.set),
  );
  return (
    <button
      type="button"
      className="playground-try"
      aria-disabled={!next}
      onClick={next && (() => flip(controller, next, true))}
    >
      {next ? <Play /> : <Check />} {next ? `Try: switch on ${next.label}` : 'Every obstacle has its remedy'}
    </button>
  );
}
