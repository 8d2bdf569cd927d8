import { createContext, use, useLayoutEffect } from 'react';
import type { StoreApi } from 'zustand';
import type { Wording } from '../../content/examples/finding.ts';
import type { AnswerHeadline } from '../../findings/answer.ts';
import type { RunHeader } from '../views/export/draw/header.ts';
import type { Slide, SlideCauses } from '../views/export/draw/slide/slide.ts';

/** What a source says in the footer, in place of what its document would give. */
export interface OwnFooter {
  /** The controls' values. */
  settings?: readonly string[];
  /** All the words before the link. */
  method?: string;
}

/** What the components that are mounted for a slide have reported. Its pictures are found by their elements. */
export interface SlideParts {
  /** The host's, such as that of a lesson's step. */
  title?: string;
  headline?: AnswerHeadline;
  /** Takes the headline's place while the map has the curve's. */
  mapTitle?: Wording;
  /** The line under the headline. */
  cause?: { wording: Wording; isBusy: boolean };
  /** The panel of “Why?”. Without rows, the explanation stands in. */
  why?: { causes?: SlideCauses; isBusy: boolean };
  explanation?: Wording;
  /** The header of a run that is shown alone. */
  loneHeader?: RunHeader;
  /** By run. Absent until the headers have their figures. */
  causeNotes?: RunHeader['cause'][];
  tag?: Slide['tag'];
  footer?: OwnFooter;
}

/** Counts what a slide still waits for, in the main view and among its own parts. */
export const SlideWaitsContext = createContext<StoreApi<number> | null>(null);

/** Null except in the hidden copy of the page from which a slide is made. */
export const SlideReportContext = createContext<((parts: SlideParts) => void) | null>(null);

/** Reports a part, if the component is mounted for a slide. Returns whether it is. */
export function useSlidePart<Name extends keyof SlideParts>(name: Name, part: SlideParts[Name]): boolean {
  const report = use(SlideReportContext);
  useLayoutEffect(() => {
    report?.({ [name]: part });
    return () => report?.({ [name]: undefined });
  }, [report, name, part]);
  return report !== null;
}
