import type { PlanDocument } from './plan.ts';

export type InputDocument = PlanDocument['profile']['inputs'][string];
export type FigureDocument = PlanDocument['figures'][string];
export type DesignDocument = PlanDocument['designs'][number];
export type RecommendationDocument = PlanDocument['recommendation'];
export type FindingDocument = PlanDocument['findings'][number];
