import { type ReactNode, use, useState } from 'react';
import { useStore } from 'zustand';
import type { RunSpec } from '../../../content/schema/document.ts';
import { originalOf } from '../../../document/links/exampleLink.ts';
import { Lazy } from '../../common/Lazy.tsx';
import { showError } from '../../common/store/errors.ts';
import { CurveFirstContext, useController, usePlayground } from '../context.ts';
import type { PlaygroundState } from '../store/state.ts';
import type { RemedyOffer } from '../why/BestRemedy.tsx';
import { SEARCHING, TryContent, type TryProps } from './TryContent.tsx';

const loadBestRemedy = async () => (await import('../why/BestRemedy.tsx')).BestRemedy;
const loadDesignSuggestion = async () => (await import('./DesignSuggestion.tsx')).DesignSuggestion;

/** The suggestion for a design that is built from rows. */
export function DesignTryButton(props: { onward?: TryProps }): ReactNode {
  return <Lazy load={loadDesignSuggestion} props={props} placeholder={<TryContent {...SEARCHING} />} />;
}

function seeksRemedy({ document, session, showsWhy }: PlaygroundState): boolean {
  const original = originalOf(document);
  if (!original || !session || showsWhy) return false;
  return document.scenario !== original.scenario || document.commands !== original.commands;
}

/** An example's suggestion. With “Why?” closed, the best remedy takes its place once a change has done harm. */
export function TryButton(suggestion: TryProps): ReactNode {
  const controller = useController();
  const { scenario, commands } = usePlayground('document');
  const hasCurve = use(CurveFirstContext);
  const isSeeking = useStore(controller.store, seeksRemedy) && hasCurve;
  const [offer, setOffer] = useState<RemedyOffer>();
  const [applied, setApplied] = useState<RunSpec & { label: string }>();
  async function applyOffer({ label, apply }: RemedyOffer): Promise<void> {
    setApplied({ label, scenario, commands });
    try {
      await apply();
      setApplied({ ...controller.state.document, label });
    } catch (error) {
      setApplied(undefined);
      showError(error);
    }
  }
  function chooseContent(): TryProps {
    // One remedy at a time: the next is offered after the next change.
    if (applied?.scenario === scenario && applied.commands === commands)
      return { text: `Applied: ${applied.label}`, isDone: true };
    return offer ? { text: `Try: ${offer.label}`, onClick: () => void applyOffer(offer) } : suggestion;
  }
  return (
    <>
      <TryContent {...chooseContent()} />
      {isSeeking && <Lazy load={loadBestRemedy} props={{ onFound: setOffer }} />}
    </>
  );
}
