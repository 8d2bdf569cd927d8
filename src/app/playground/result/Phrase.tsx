import { createElement, Fragment, type ReactNode } from 'react';
import type { Wording } from '../../../content/examples/finding.ts';
import { runColour } from '../../views/drawing/draw/palette.ts';

/** A number stays on one line with its unit. */
function renderPiece({ text, colourIndex }: Wording[number]): ReactNode {
  const whiteSpace = /^\S*\d \S+$/.test(text) ? 'nowrap' : undefined;
  if (colourIndex === undefined) return whiteSpace ? <span style={{ whiteSpace }}>{text}</span> : text;
  const color = colourIndex < 0 ? undefined : `var(--run-${runColour(colourIndex).run})`;
  return <strong style={{ color, whiteSpace }}>{text}</strong>;
}

/** A headline whose designs are named in their colours. */
export const Phrase = ({ phrase }: { phrase: Wording }): ReactNode =>
  createElement(Fragment, null, ...phrase.map(renderPiece));
