import { Wrench } from 'lucide-react';
import { type ReactNode, useId, useState } from 'react';
import { useStore } from 'zustand';
import type { Cause, Diagnosis, Mystery } from '../../../content/mysteries/mystery.ts';
import { Select } from '../../common/controls/Select.tsx';
import { listAgentNames } from '../../session/findAgents.ts';
import { useController, useOptionalSession } from '../../playground/context.ts';

const NOBODY = -1;

interface DiagnosisFormProps {
  mystery: Mystery;
  /** The ids of the causes whose repair has failed. */
  ruledOut: readonly string[];
  /** Says whether the next answer counts. */
  stake: ReactNode;
  onRepair(diagnosis: Diagnosis): void;
}

/** The student picks a cause and its guilty agents. A click on an agent in any view names it too. */
export function DiagnosisForm({ mystery, ruledOut, stake, onRepair }: DiagnosisFormProps): ReactNode {
  const group = useId();
  const controller = useController();
  const data = useOptionalSession()?.data;
  const selection = useStore(controller.store, (state) => state.selection);
  const [cause, setCause] = useState<Cause>();
  const [accused, setAccused] = useState<readonly number[]>([]);
  const count = cause?.guilty ?? 0;
  const names = data ? listAgentNames(data) : [];
  const slots = Array.from({ length: count }, (_, slot) =>
    accused[slot] < names.length ? accused[slot] : NOBODY,
  );

  // A click only fills an empty place, because it also opens a card, and reading one must not change the answer.
  const clicked = selection?.kind === 'agent' ? selection.agent : NOBODY;
  const [lastClicked, setLastClicked] = useState(clicked);
  if (clicked !== lastClicked) {
    setLastClicked(clicked);
    if (slots.includes(NOBODY) && !slots.includes(clicked))
      setAccused(slots.with(slots.indexOf(NOBODY), clicked));
  }

  function pick(picked: Cause): void {
    setCause(picked);
    // Otherwise a click on the agent that is already selected would name nobody.
    if (picked.guilty) controller.select(null);
  }
  const optionsOf = (slot: number) => [
    { value: NOBODY, label: 'Which one?' },
    ...names.flatMap((label, value) =>
      value === slots[slot] || !slots.includes(value) ? { value, label } : [],
    ),
  ];
  return (
    <fieldset className="mystery-diagnosis">
      <legend>
        What is the cause? <small className="muted">{stake}</small>
      </legend>
      {mystery.causes.map((one) => (
        <div key={one.id} className="mystery-cause">
          <label>
            <input
              type="radio"
              name={group}
              checked={one === cause}
              disabled={ruledOut.includes(one.id)}
              onChange={() => pick(one)}
            />
            {one.label}
          </label>
          {one === cause && count > 0 && (
            <div className="mystery-accused">
              <small className="muted">Click each in the picture or the bars, or choose:</small>
              {slots.map((agent, slot) => (
                <Select
                  key={slot}
                  aria-label={`Agent to name, ${slot + 1} of ${count}`}
                  value={agent}
                  options={optionsOf(slot)}
                  onChange={(chosen) => setAccused(slots.with(slot, chosen))}
                />
              ))}
            </div>
          )}
        </div>
      ))}
      <button
        type="button"
        className="button primary"
        disabled={!cause || slots.includes(NOBODY)}
        onClick={() => cause && onRepair({ cause: cause.id, agents: slots.toSorted((a, b) => a - b) })}
      >
        <Wrench /> {cause ? `Repair: ${cause.repair.label}` : 'Repair'}
      </button>
    </fieldset>
  );
}
