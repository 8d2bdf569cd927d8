import { createContext } from 'react';
import { createStore } from 'zustand';

/** Holds what the page's pictures show at this moment, in a few sentences. */
export const SceneSummaryContext = createContext(createStore(() => ''));
