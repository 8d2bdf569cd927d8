import { createContext, use } from 'react';
import { useStore } from 'zustand';
import { presentingStore } from '../common/store/presentation.ts';

/** The id of the question that owns the URL. Questions in lessons and embeds have none. */
export const RoutedIdContext = createContext<string | null>(null);

/** The question's id, unless it is part of a lesson, an embed or a slide, which point to no other page. */
export function useOwnPageId(): string | null {
  const id = use(RoutedIdContext);
  return useStore(presentingStore) ? null : id;
}
