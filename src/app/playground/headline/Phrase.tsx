import { createElement, Fragment, type ReactNode } from 'react';
import type { Wording } from '../../../content/examples/finding.ts';
import { useColourPlace } from '../../views/drawing/useRunStyle.ts';

/** A number stays on one line with its unit. */
function renderPiece(
  { text, colourIndex, hue }: Wording[number],
  placeOf: (run: number) => number,
): ReactNode {
  const whiteSpace = /^\S*\d \S+$/.test(text) ? 'nowrap' : undefined;
  if (hue) return <strong style={{ color: `var(--${hue})` }}>{text}</strong>;
  if (colourIndex === undefined) return whiteSpace ? <span style={{ whiteSpace }}>{text}</span> : text;
  const color = colourIndex < 0 ? undefined : `var(--run-${placeOf(colourIndex)})`;
  return <strong style={{ color, whiteSpace }}>{text}</strong>;
}

/** A headline whose designs are named in their colours. */
export function Phrase({ phrase }: { phrase: Wording }): ReactNode {
  const placeOf = useColourPlace();
  return createElement(Fragment, null, ...phrase.map((piece) => renderPiece(piece, placeOf)));
}
