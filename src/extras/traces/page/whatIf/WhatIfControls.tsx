import type { CSSProperties, ReactNode } from 'react';
import { formatSpread, nameTarget } from '../../whatIf/describe.ts';
import type { Changes } from '../../whatIf/replayer.ts';
import { Slider } from '../../../../app/common/controls/Slider.tsx';
import { NO_CHANGES, type WhatIf, withDoubledSpeed } from './useWhatIf.ts';
import { listChanges } from './wording.ts';

const SHOWN_SAVINGS = 5;
const MAX_PARTNERS = 50;

const AS_RECORDED = -1;

/**
 * Runs the calls of the selected agent or tool in parallel, with each other or with one partner's. Agents and tools
 * are indices into `targets`. An entry of `changes.parallel` is `[target]` or `[target, partner]`.
 */
function ParallelPicker({ options: { targets }, selected, changes, update }: WhatIf): ReactNode {
  const ownEntry = changes.parallel.find(([target]) => target === selected);
  function choose(partner: number): void {
    const parallel = changes.parallel.filter(([target]) => target !== selected);
    if (partner !== AS_RECORDED) parallel.push(partner === selected ? [selected] : [selected, partner]);
    update({ changes: { ...changes, parallel } });
  }
  return (
    <label
      className="what-if-parallel"
      title="Marks steps as independent. Only you know whether they need each other’s results"
    >
      If independent
      <select
        className="input"
        value={ownEntry?.at(-1) ?? AS_RECORDED}
        onChange={(event) => choose(Number(event.target.value))}
      >
        <option value={AS_RECORDED}>As recorded</option>
        <option value={selected}>In parallel</option>
        {targets.slice(0, MAX_PARTNERS).map(
          (partner, target) =>
            target !== selected && (
              <option key={target} value={target}>
                In parallel with {nameTarget(partner)}
                {partner.kind === 'tool' && ' (tool)'}
              </option>
            ),
        )}
      </select>
    </label>
  );
}

/**
 * The changes with which a trace is replayed: the speed of an agent or tool, parallel calls and a concurrency
 * limit.
 */
export function WhatIfControls(whatIf: WhatIf): ReactNode {
  const { options, selected, changes, problem, update } = whatIf;
  const target = options.targets[selected];
  const change = (part: Partial<Changes>): void => update({ changes: { ...changes, ...part } });
  return (
    <section className="what-if-controls" aria-label="Changes">
      <div className="traces-actions">
        <h2>
          {nameTarget(target)}{' '}
          <span className="muted">{target.kind === 'tool' ? 'tool' : 'model calls'}</span>
        </h2>
        <button
          type="button"
          className="link"
          disabled={listChanges(changes, options.targets).length === 0}
          onClick={() => change(NO_CHANGES)}
        >
          Undo all
        </button>
      </div>
      <Slider
        label="Speed"
        help="How many times as fast it would be. Select an agent or a call in the timeline to change another."
        value={changes.speeds.get(selected) ?? 1}
        min={0.1}
        max={100}
        range={[0.5, 5]}
        step={0.1}
        unit="×"
        onChange={(speed) => change({ speeds: new Map(changes.speeds).set(selected, speed) })}
      />
      <ParallelPicker {...whatIf} />
      <Slider
        label="Concurrent calls"
        help="The most model calls in progress, over all agents. The rest queue in order of arrival."
        value={changes.concurrency}
        min={0}
        max={1000}
        range={[0, 16]}
        step={1}
        integer
        zeroLabel="No limit"
        onChange={(concurrency) => change({ concurrency })}
      />
      {problem && <p role="alert">Not replayed: {problem}.</p>}
    </section>
  );
}

/** Ranks the agents and tools by the time that doubling their speed would save. A click replays that change. */
export function Savings({ options: { savings }, selected, changes, update }: WhatIf): ReactNode {
  const shown = savings.slice(0, SHOWN_SAVINGS).map((saving) => ({ ...saving, name: nameTarget(saving) }));
  // A saving is a range from `seconds` to `atMost`, depending on which earlier calls each step waited for.
  const largest = Math.max(...shown.map(({ atMost }) => atMost)) || 1;
  return (
    <section className="what-if-savings" aria-label="What would save most">
      <h2>
        What would save most <span className="muted">if twice as fast</span>
      </h2>
      {shown.map(({ target, name, kind, seconds, atMost }) => (
        <button
          key={target}
          type="button"
          aria-current={target === selected}
          style={{ '--sure': seconds / largest, '--possible': atMost / largest } as CSSProperties}
          onClick={() => update(withDoubledSpeed(changes, target))}
        >
          <span title={name}>
            {name} {kind === 'tool' && <span className="muted">tool</span>}
          </span>
          <span className="what-if-bar" />
          <strong>{formatSpread(seconds, atMost)}</strong>
        </button>
      ))}
    </section>
  );
}
