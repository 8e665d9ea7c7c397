import type { Plan } from '../../model/index.ts';
import { type Html, html } from './markup.ts';

/** The title of the browser tab. */
export const titlePage = ({ profile: { name } }: Plan): string =>
  name === undefined ? 'Deduplication planner' : `${name} · deduplication plan`;

export const renderHeading = ({ profile: { name, description } }: Plan): Html =>
  html`<h1>${name ?? 'Deduplication planner'}</h1>
    ${description === undefined ? undefined : html`<p class="description">${description}</p>`}`;
