/**
 * The parts of a slide, mounted out of sight while it is made. The page itself may lack any of them, as on a phone
 * or around an enlarged picture. The pictures are the page's own, so that a paused one is exported as it stands.
 */
import { type ReactNode, type Ref, useEffect, useState } from 'react';
import { createPortal } from 'react-dom';
import { hasSteps } from '../../../document/presentation.ts';
import { ErrorBoundary } from '../../common/ErrorBoundary.tsx';
import { ChartList } from '../charts/ChartList.tsx';
import { FrameCurves, useFramePlan } from '../charts/FrameCharts.tsx';
import { useController, usePlayground, useRunLabels } from '../context.ts';
import { useScores } from '../headline/useScores.ts';
import { useSnapshot } from '../headline/useSnapshot.ts';
import { useCauseNotes } from '../picture/CauseNote.tsx';
import { LoneHeader } from '../picture/LoneHeader.tsx';
import { useRules } from '../picture/PaneFigures.tsx';
import { useSource } from '../source.ts';
import { firstRunView, tabOf, type Views } from '../store/views.ts';
import { useOffersWhy, useShowsRanking, WhyPlace } from '../charts/WhyPlace.tsx';
import { useViews } from '../frame/useViews.ts';
import { type SlideParts, SlideReportContext, useSlidePart } from '../slideParts.ts';
import { useAllows, useHost } from '../host.ts';
import './hiddenPage.css';

interface HiddenPageProps {
  ref: Ref<HTMLDivElement>;
  report(parts: SlideParts): void;
}

function Headers({ report }: Pick<HiddenPageProps, 'report'>): ReactNode {
  const catalog = usePlayground('catalog');
  const document = usePlayground('document');
  const snapshot = useSnapshot();
  const { hidesCharts } = useSource();
  const causes = useCauseNotes();
  const rules = useRules();
  const causeNotes = useRunLabels().map((_, run) => {
    const text = [causes.at(run)?.text, rules.at(run)].filter(Boolean).join('. ');
    return text ? { text, isBad: causes.at(run)?.isBad } : undefined;
  });
  const isScoring = useScores()?.isStale;
  useSlidePart('title', useHost().title);
  useSlidePart('causeNotes', snapshot && !isScoring ? causeNotes : undefined);
  // A table of steps has its figures in the picture.
  if (hidesCharts || hasSteps(catalog, document.scenario)) return null;
  return <LoneHeader ref={(header) => report({ loneHeader: header ?? undefined })} />;
}

/** A view without a picture gives way to one for as long as this is mounted. */
function usePicture({ offered, main }: Views): void {
  const controller = useController();
  const { catalog, document, opened } = controller.state;
  const lacksPicture = tabOf(main) !== 'run' || main === 'charts';
  const [swap] = useState(
    lacksPicture && { from: main, to: firstRunView(catalog, document, offered), opened },
  );
  useEffect(() => {
    if (!swap) return undefined;
    controller.setView({ main: swap.to });
    return () => {
      if (controller.state.opened === swap.opened) controller.setView({ main: swap.from });
    };
  }, [controller, swap]);
}

export function HiddenPage({ ref, report }: HiddenPageProps): ReactNode {
  const views = useViews({ canWriteCode: useAllows('document'), shortcuts: false });
  usePicture(views);
  const { Headline, hidesCharts, measured } = useSource();
  const { parts } = useHost();
  const { curves } = useFramePlan(views.offered);
  const isAsked = usePlayground('showsWhy');
  const showsWhy = useOffersWhy() && isAsked && curves > 0;
  const showsRanking = useShowsRanking();
  // While the answer is hidden, the headline's place holds only the button that shows it.
  const hasHeadline = parts.includes('headline') && parts.includes('curves');
  return createPortal(
    <div ref={ref} className="slide-parts" inert>
      <SlideReportContext value={report}>
        <ErrorBoundary name="Slide">
          {hasHeadline && <Headline />}
          <Headers report={report} />
          {measured && <measured.Tag />}
          <div className="slide-curve">
            {measured && <measured.Chart />}
            {!hidesCharts && (curves > 0 ? <FrameCurves live={0} curves={1} /> : <ChartList limit={1} />)}
          </div>
          {(showsWhy || showsRanking) && <WhyPlace />}
        </ErrorBoundary>
      </SlideReportContext>
    </div>,
    document.body,
  );
}
