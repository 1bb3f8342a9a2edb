/** A template cannot be read, or does not fit the object. */
export class TemplateError extends Error {}
