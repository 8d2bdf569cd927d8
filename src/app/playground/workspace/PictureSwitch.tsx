import type { ReactNode } from 'react';
import { useController, usePlayground } from '../context.ts';
import { listExamplePictures } from './store/examplePictures.ts';
import type { Views } from '../store/views.ts';

/** Switches between an example's running system and the picture that sums it up. */
export function PictureSwitch({ offered }: Pick<Views, 'offered'>): ReactNode {
  const controller = useController();
  const pictures = listExamplePictures(usePlayground('catalog'), usePlayground('document'), offered);
  if (pictures.length < 2) return null;
  return (
    <div className="segments picture-switch" role="group" aria-label="Picture">
      {pictures.map(({ label, isShown, view }) => (
        <button key={label} type="button" aria-pressed={isShown} onClick={() => controller.setView(view)}>
          {label}
        </button>
      ))}
    </div>
  );
}
