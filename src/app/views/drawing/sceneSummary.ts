import { createContext } from 'react';

/** Words what the page's pictures show at this moment, in a few sentences. */
export const SceneSummaryContext = createContext<() => string>(() => '');
