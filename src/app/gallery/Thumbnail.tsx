import type { ReactNode } from 'react';
import './thumbnail.css';

/** Written by `npm run generate -- screenshot`. */
const urls = import.meta.glob<string>('./thumbnails/*.webp', {
  eager: true,
  query: '?url',
  import: 'default',
});

/** An example's picture in the current theme. It is decorative: a title always accompanies it. */
export function Thumbnail({ example, isEager }: { example: string; isEager?: boolean }): ReactNode {
  const light = urls[`./thumbnails/${example}-light.webp`];
  // An exported HTML file has no dark pictures.
  const dark = 'site' in document.documentElement.dataset ? light : urls[`./thumbnails/${example}-dark.webp`];
  return (
    <picture className="thumbnail">
      <source media="(prefers-color-scheme: dark)" srcSet={dark} />
      {light && <img src={light} alt="" loading={isEager ? 'eager' : 'lazy'} />}
    </picture>
  );
}
