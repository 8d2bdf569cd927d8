import { type ReactNode, useMemo } from 'react';
import { inSentence } from '../../../analysis/studies/sweep/format.ts';
import type { Evidence } from '../../../content/examples/finding.ts';
import { remedies } from '../../../content/overview/remedies.ts';
import { explainFaults, setUpWithoutFaults } from '../../../findings/curves/faults.ts';
import { explainFinding } from '../../../findings/curves/finding.ts';
import {
  explainCurve,
  type SimulatedCurve,
  simulatedCurves,
  withLaw,
} from '../../../findings/curves/reading.ts';
import { findRemedy } from '../../../findings/curves/remedy.ts';
import { type ScalingSetup, scalingStudies } from '../../../findings/points/setup.ts';
import { useMeasurements } from '../../views/sweep/useMeasurements.ts';
import { useController } from '../context.ts';
import { Phrase } from '../result/Phrase.tsx';

export interface WhyProps {
  scaling: ScalingSetup;
  curves: readonly SimulatedCurve[];
  chosen: SimulatedCurve;
  /** The example's own explanation. */
  evidence?: Evidence;
  /** The user has asked, and so is also told if there is no cause to give. */
  isAsked?: boolean;
}

/** What the visitor's faults do to a curve. Undefined while the runs without them are being computed. */
function useFaultEffect(scaling: ScalingSetup, curve: SimulatedCurve, isNeeded: boolean): string | undefined {
  const control = useMemo(() => (isNeeded ? setUpWithoutFaults(scaling) : undefined), [scaling, isNeeded]);
  const { results, progress } = useMeasurements(
    control ? scalingStudies(control) : [],
    control !== undefined,
    'point',
  );
  if (!control) return '';
  return progress === 1 ? explainFaults(scaling, curve, simulatedCurves(control, results)) : undefined;
}

/** Explains the chosen curve: what added faults do to it, the cause that its runs support, and what helps. */
export function Why({ scaling, curves, chosen, evidence, isAsked }: WhyProps): ReactNode {
  const effect = useFaultEffect(scaling, chosen, Boolean(isAsked) && !evidence);
  if (evidence)
    return (
      <p className="scaling-why">
        <strong>Why? </strong>
        <Phrase phrase={evidence.phrase} />
      </p>
    );
  const { cause, found } = explainCurve(scaling, chosen, curves);
  const remedy = found && findRemedy(scaling, chosen.variant, found);
  const text = [effect, cause].filter(Boolean).join(' ');
  const lack = effect === undefined ? 'Measuring…' : 'These runs point to no single cause.';
  if (!text) return isAsked && <p className="scaling-why">{lack}</p>;
  return (
    <p className="scaling-why">
      <strong>Why? </strong>
      {curves.length > 1 ? `For “${chosen.label}”, ${inSentence(text)}` : text}{' '}
      {remedy && (
        <a className="link" href={`#overview?remedies=on&system=${remedy}`}>
          What helps: {remedies[remedy].action.toLowerCase()}
        </a>
      )}
    </p>
  );
}

/** The same for the run on screen, which plays on beside it. The evidence is in the Scaling tab. */
export function WhyBesideRun({ scaling, curves }: Pick<WhyProps, 'scaling' | 'curves'>): ReactNode {
  const controller = useController();
  const why = useMemo(() => {
    if (!curves.every(({ isFinal }) => isFinal)) return <p>Measuring…</p>;
    const current = curves.find(({ variant }) => variant.index === 0) ?? curves[0];
    const chosen = withLaw(scaling, current, { predicts: false });
    return <Why {...{ scaling, curves, chosen }} evidence={explainFinding(scaling, curves)} isAsked />;
  }, [scaling, curves]);
  function showEvidence(): void {
    controller.store.setState({ asksWhy: true });
    controller.setView({ main: 'scaling' });
  }
  return (
    <div className="small-curve-why" role="status">
      {why}{' '}
      <button type="button" className="link" onClick={showEvidence}>
        More in Scaling
      </button>
    </div>
  );
}
