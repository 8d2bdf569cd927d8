import { type ReactNode, useEffect, useEffectEvent, useState } from 'react';
import { useStore } from 'zustand';
import { mysteries, type MysteryId } from '../../../content/mysteries/index.ts';
import { type Diagnosis, drawCase } from '../../../content/mysteries/mystery.ts';
import { presentingStore } from '../../common/store/presentation.ts';
import type { PlaygroundController } from '../../playground/store/controller.ts';
import type { CaseWork } from '../store/cases.ts';
import type { StepWork } from '../store/progress.ts';
import type { WorkEvent } from '../store/work.ts';
import { CaseView } from './CaseView.tsx';

interface MysteryStepProps {
  controller: PlaygroundController;
  id: MysteryId;
  /** The learner's work on the step, which holds their seed and their first answer. */
  work: StepWork;
  onWork: (event: WorkEvent) => void;
  /** The step's text. */
  children: ReactNode;
}

const drawSeed = (): number => crypto.getRandomValues(new Uint32Array(1))[0];

/** A lesson step with a mystery. The learner's own case is graded, and any further ones are for practice. */
export function MysteryStep({ controller, id, work, onWork, children }: MysteryStepProps): ReactNode {
  const isPresenting = useStore(presentingStore);
  const [newSeed] = useState(drawSeed);
  const [practiceSeed, setPracticeSeed] = useState<number>();
  const own = work.cases?.[id] ?? {};
  const record = (added: CaseWork): void => onWork({ kind: 'investigated', mystery: id, work: added });
  const isDrawn = own.seed !== undefined;
  const keepSeed = useEffectEvent(() => record({ seed: newSeed }));
  useEffect(() => {
    if (!isDrawn) keepSeed();
  }, [isDrawn]);
  const isPractice = practiceSeed !== undefined;
  const seed = practiceSeed ?? own.seed ?? newSeed;
  const drawn = drawCase(mysteries[id], seed);
  const onAnswer = (first: Diagnosis): void =>
    record({ seed, first, ...(first.cause === drawn.cause.id && { isFound: true }) });
  const renderLinks = (isRevealed: boolean): ReactNode => (
    <p className="mystery-links">
      {(isRevealed || isPresenting) && (
        <button
          type="button"
          className="button"
          title="For practice: it earns no mark"
          onClick={() => setPracticeSeed(drawSeed())}
        >
          Another case
        </button>
      )}
      {isPractice && (
        <button type="button" className="link" onClick={() => setPracticeSeed(undefined)}>
          Back to your graded case
        </button>
      )}
    </p>
  );
  return (
    <CaseView
      key={`${id} ${seed}`}
      controller={controller}
      drawn={drawn}
      renderLinks={renderLinks}
      {...(!isPractice && { first: own.first, isFound: own.isFound, onAnswer })}
    >
      {children}
    </CaseView>
  );
}
