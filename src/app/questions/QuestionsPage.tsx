import type { ReactNode } from 'react';
import { questionPageOf } from '../../document/links/questionPage.ts';
import { advisorEntry } from '../../content/questions/customPages.ts';
import { type Capture, useCapture } from '../common/capture.ts';
import { Lazy } from '../common/Lazy.tsx';
import type { Route } from '../common/store/route.ts';
import { usePageTitle } from '../common/usePageTitle.ts';
import { Gallery } from '../gallery/Gallery.tsx';

const loadAdvisor = async () => (await import('./advisor/Advisor.tsx')).Advisor;

/** The advisor keeps its state in the address bar. */
const capture = (): Capture => ({ title: advisorEntry.title, stage: { question: location.hash.slice(1) } });

function AdvisorPage({ hash, visit }: Route): ReactNode {
  usePageTitle(advisorEntry.title);
  useCapture(capture);
  return <Lazy key={visit} load={loadAdvisor} props={{ link: hash }} />;
}

/** The Examples section: the catalogue, or the advisor. */
export function QuestionsPage(route: Route): ReactNode {
  return questionPageOf(route.hash) === 'advisor' ? <AdvisorPage {...route} /> : <Gallery {...route} />;
}
