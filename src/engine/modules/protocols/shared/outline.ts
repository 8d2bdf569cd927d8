import type { PlotLine, SceneStyle } from '../../../contract/scene.ts';

interface Edges {
  left: number;
  right: number;
  top: number;
  bottom: number;
}

/** A rectangle in a plot, such as the one around a quorum. */
export function createOutline({ left, right, top, bottom }: Edges, style: SceneStyle): PlotLine {
  return {
    positions: [
      [left, top],
      [right, top],
      [right, bottom],
      [left, bottom],
      [left, top],
    ],
    style,
  };
}
