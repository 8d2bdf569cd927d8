import { type ReactNode, useMemo, useState } from 'react';
import type { Difference } from '../../../document/differences.ts';
import { locateSelected } from '../../../document/selectedRun.ts';
import { explainFinding, hasGeneralWords } from '../../../findings/words.ts';
import { withLaw } from '../../../findings/curves/reading.ts';
import { hasCurve } from '../../../findings/points/setup.ts';
import type { Causes } from '../../../findings/why/causes.ts';
import { setUpTrials } from '../../../findings/why/scenarioTrials.ts';
import { useShowsMap } from '../charts/CurveLinks.tsx';
import { useController, usePlayground } from '../context.ts';
import { type Scaling, useScaling } from '../scaling/useScaling.ts';
import { useSmallCurves } from '../scaling/useSmallCurves.ts';
import { Why } from '../scaling/Why.tsx';
import { useReason } from './useReason.ts';
import { WhyPanel } from './WhyPanel.tsx';

/** Whether a fault or an obstacle has clearly changed the result. The explanation of the curve knows nothing of it. */
function isDisturbed({ document }: Scaling, causes?: Causes): boolean {
  const disturbs = ({ path }: Difference): boolean =>
    /^faults\.\d+$/.test(path) || (document.display?.obstacles ?? []).some((one) => one.path === path);
  const changes = causes?.designs.flatMap((design) => design.changes) ?? [];
  return changes.some(({ change, isClear }) => isClear && change.differences.some(disturbs));
}

function CurveWhy({ scaling }: { scaling: Scaling }): ReactNode {
  const controller = useController();
  const showsMap = useShowsMap();
  const { setup, curves } = useSmallCurves(scaling);
  const isDragging = usePlayground('dragged') !== null;
  const isReady = scaling.isCurrent && !isDragging && curves.every(({ isFinal }) => isFinal);
  const { reason, isAwaited: awaitsReason } = useReason(scaling);
  const trials = useMemo(() => setUpTrials(setup), [setup]);
  const mechanism = useMemo(() => {
    if (!isReady) return undefined;
    const current =
      curves.find(({ variant }) => variant.index === (locateSelected(setup.document) ?? 0)) ?? curves[0];
    const chosen = withLaw(setup, current, { predicts: false });
    return { scaling: setup, curves, chosen, evidence: explainFinding(setup, curves) };
  }, [setup, curves, isReady]);
  // The words stay, dimmed, until the next curve is final.
  const [final, setFinal] = useState(mechanism);
  if (mechanism && mechanism !== final) setFinal(mechanism);
  function explain(causes?: Causes): ReactNode {
    if (!final || (awaitsReason && isReady)) return <p className="muted">Measuring…</p>;
    // A general explanation is of the curve's shape, and would be read as that of the changes.
    const applies = final.evidence ? !isDisturbed(scaling, causes) : !causes;
    return applies && <Why {...final} isAsked />;
  }
  function showEvidence(): void {
    controller.store.setState({ asksWhy: true });
    controller.setView({ main: 'scaling', ...(showsMap && { when: false }) });
  }
  return (
    <WhyPanel
      setup={trials}
      hasCardWords={!hasGeneralWords(setup)}
      {...{ isReady, explain, reason, awaitsReason }}
    >
      <button type="button" className="link" onClick={showEvidence}>
        More in Scaling
      </button>
    </WhyPanel>
  );
}

/** The panel of “Why?” for any scenario that has a curve. */
export function ScenarioWhy(): ReactNode {
  const { scaling, error } = useScaling();
  if (!scaling && !error) return null;
  if (!scaling || error || !hasCurve(scaling))
    return <p className="why-panel muted">There is no curve to explain.</p>;
  return <CurveWhy scaling={scaling} />;
}
