import { Pencil } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { PIXEL_SIDE } from '../../../../engine/contract/pixels.ts';
import { Lazy } from '../../../common/Lazy.tsx';
import { Menu } from '../../../common/Menu.tsx';
import { useOptionalSession, usePlayground, useSessionValue } from '../../context.ts';
import './drawing.css';

const loadEditor = async () => (await import('./PixelEditor.tsx')).PixelEditor;

/** An SVG path with a unit square for each pixel of ink. */
const outline = (pixels: ArrayLike<number> = []): string =>
  Array.from(pixels, (value, i) =>
    value > 0 ? `M${i % PIXEL_SIDE} ${Math.floor(i / PIXEL_SIDE)}h1v1h-1z` : '',
  ).join('');

/** The picture that the agents are to learn. It opens an editor, unless `controls` leave out the drawing. */
export function TargetPicture({ controls }: { controls?: readonly string[] }): ReactNode {
  const path = usePlayground('document').display?.drawing;
  const session = useOptionalSession();
  const shape = useSessionValue(() => outline(session?.data.glyphs.find(({ target }) => target)?.target));
  const [seen, setSeen] = useState({ shape, isChanged: false });
  if (shape && shape !== seen.shape) setSeen({ shape, isChanged: seen.shape !== '' });
  if (path === undefined) return null;
  const picture = (
    <svg
      key={shape}
      className="target-pixels"
      data-changed={seen.isChanged}
      viewBox={`0 0 ${PIXEL_SIDE} ${PIXEL_SIDE}`}
      aria-hidden
    >
      <path d={shape} />
    </svg>
  );
  if (controls && !controls.includes(path))
    return <div className="target-picture">{picture} The hidden picture</div>;
  const label = (
    <>
      {picture}
      <span>
        <Pencil /> Draw
      </span>
    </>
  );
  return (
    <Menu label={label} name="Draw the hidden picture" className="target-picture">
      <Lazy load={loadEditor} props={{ path }} />
    </Menu>
  );
}
