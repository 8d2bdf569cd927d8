import type { ReactNode, Ref } from 'react';
import type { Point } from './draw/surface.ts';
import { PlotControl } from './PlotControl.tsx';
import { type PlotSize, pointerPosition } from './usePlotSize.ts';

interface PlotCanvasProps {
  ref: Ref<HTMLCanvasElement>;
  size: PlotSize;
  /** Its first sentence is the name that is spoken on focus. */
  description: string;
  /** Shown while the picture has keyboard focus. */
  keyboardHelp: string;
  clickable: boolean;
  /** Called with null when the pointer leaves or drags. */
  onHover(point: Point | null): void;
  onPick(point: Point): void;
  /** Returns whether the key was handled. */
  onKey(key: string): boolean;
}

/** A picture that takes keys, and reports the pointer in drawing units. */
export function PlotCanvas({ ref, size, onHover, onPick, onKey, ...props }: PlotCanvasProps): ReactNode {
  const [name] = props.description.split('. ', 1);
  return (
    <PlotControl
      kind="picture"
      name={name}
      keyboardHelp={props.keyboardHelp}
      onKey={onKey}
      onBlur={() => onHover(null)}
    >
      <canvas
        ref={ref}
        className={props.clickable ? 'viz-layer clickable' : 'viz-layer'}
        role="img"
        aria-label={props.description}
        onPointerMove={(event) => onHover(event.buttons ? null : pointerPosition(event, size))}
        onPointerLeave={() => onHover(null)}
        onClick={(event) => onPick(pointerPosition(event, size))}
      />
    </PlotControl>
  );
}
