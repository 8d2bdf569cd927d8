import {
  type D3DragEvent,
  type D3ZoomEvent,
  type DragBehavior,
  drag,
  select,
  zoom,
  zoomIdentity,
  zoomTransform,
} from 'd3';
import type { Point } from '../../drawing/draw/surface.ts';
import { type NetworkFrame, usesRaster } from './frame.ts';
import type { NetworkModel } from './model.ts';
import { agentAt } from './pick.ts';

/** A pointer that moves less than this many pixels has clicked, and not dragged. */
const CLICK_DISTANCE = 4;
/** A node can be grabbed from this far outside its rim. */
const GRAB_DISTANCE = 3;

export interface Gestures {
  zoomBy(factor: number): void;
  fit(): void;
  detach(): void;
}

type DragEvent = D3DragEvent<HTMLCanvasElement, unknown, Point & { agent: number }>;

/** Moves the node under the pointer. A drag that starts elsewhere is left to the camera. */
function createNodeDrag(
  canvas: HTMLCanvasElement,
  model: NetworkModel,
  getFrame: () => NetworkFrame,
): DragBehavior<HTMLCanvasElement, unknown, unknown> {
  const unitsPerPixel = ({ projection }: NetworkFrame): number => projection.width / canvas.clientWidth;
  return drag<HTMLCanvasElement, unknown>()
    .container(canvas)
    .clickDistance(CLICK_DISTANCE)
    .filter((event: MouseEvent) => !model.isPointerTaken && !event.ctrlKey && !event.button)
    .subject(({ x, y }: DragEvent) => {
      const frame = getFrame();
      const scale = unitsPerPixel(frame);
      // In a crowd every point is on a node, and dragging has to pan.
      if (usesRaster(frame.projection)) return undefined;
      const agent = agentAt(frame, { x: x * scale, y: y * scale }, GRAB_DISTANCE);
      return agent < 0 ? undefined : { x, y, agent };
    })
    .on('start', () => model.layout.startDrag())
    .on('end', () => model.layout.endDrag())
    .on('drag', ({ subject, dx, dy }: DragEvent) => {
      const frame = getFrame();
      const { width, height } = frame.projection.extent;
      model.layout.moveNode(
        subject.agent,
        (dx * unitsPerPixel(frame)) / width,
        (dy * unitsPerPixel(frame)) / height,
      );
    });
}

/** Zooming, panning and dragging nodes. A compact view leaves the plain wheel and touch to the page, for scrolling. */
export function attachGestures(
  canvas: HTMLCanvasElement,
  model: NetworkModel,
  getFrame: () => NetworkFrame,
  compact: boolean,
): Gestures {
  const dragging = createNodeDrag(canvas, model, getFrame).touchable(!compact);
  const zooming = zoom<HTMLCanvasElement, unknown>()
    .scaleExtent([0.4, 200])
    .touchable(!compact)
    .clickDistance(CLICK_DISTANCE)
    .filter((event: MouseEvent) => {
      if (event.type === 'wheel') return !compact || event.ctrlKey;
      // `button` is 0 for the primary mouse button, and undefined for a touch.
      return !event.button && !model.isPointerTaken;
    })
    .on('zoom', ({ transform: { x, y, k } }: D3ZoomEvent<HTMLCanvasElement, unknown>) =>
      model.setCamera({ x: x / (canvas.clientWidth || 1), y: y / (canvas.clientHeight || 1), k }),
    );
  const target = select(canvas).call(dragging).call(zooming).on('dblclick.zoom', null);
  return {
    zoomBy: (factor) => zooming.scaleBy(target, factor),
    fit() {
      // A transform measures the canvas, which would lay out the page at each step of a drag.
      if (zoomTransform(canvas) !== zoomIdentity) zooming.transform(target, zoomIdentity);
    },
    detach: () => target.on('.drag', null).on('.zoom', null),
  };
}
