import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { mysteries } from '../../../content/mysteries/index.ts';
import { type Diagnosis, drawCase } from '../../../content/mysteries/mystery.ts';
import { presentingStore } from '../../common/store/presentation.ts';
import type { PlaygroundController } from '../../playground/store/controller.ts';
import { drawSeed } from '../store/cases.ts';
import { CaseView } from './CaseView.tsx';
import type { ShownCase } from './useShownCase.ts';

interface MysteryStepProps {
  controller: PlaygroundController;
  shown: ShownCase;
  /** The step's text. */
  children: ReactNode;
}

/** A lesson step with a mystery. The learner's own case is graded, and any further ones are for practice. */
export function MysteryStep({ controller, shown, children }: MysteryStepProps): ReactNode {
  const { mystery, seed, graded } = shown;
  const isPresenting = useStore(presentingStore);
  const drawn = drawCase(mysteries[mystery], seed);
  const onAnswer = (first: Diagnosis): void =>
    shown.record({ first, ...(first.cause === drawn.cause.id && { isFound: true }) });
  const renderLinks = (isRevealed: boolean): ReactNode => (
    <p className="mystery-links">
      {(isRevealed || isPresenting) && (
        <button
          type="button"
          className="button"
          title="For practice: it earns no mark"
          onClick={() => shown.practise(drawSeed())}
        >
          Another case
        </button>
      )}
      {!graded && (
        <button type="button" className="link" onClick={() => shown.practise()}>
          Back to your graded case
        </button>
      )}
    </p>
  );
  return (
    <CaseView
      key={`${mystery} ${seed}`}
      controller={controller}
      drawn={drawn}
      visited={shown.sizes}
      onVisit={shown.recordSize}
      renderLinks={renderLinks}
      {...(graded && { first: graded.first, isFound: graded.isFound, onAnswer })}
    >
      {children}
    </CaseView>
  );
}
