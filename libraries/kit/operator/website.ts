import type { ApiResource } from '../api-resources.ts';
import type { Condition, ObjectMeta, Unstructured } from '../kubernetes.ts';

/** A custom resource for one page and its web servers, defined by `websiteDefinition`. */
export interface Website {
  apiVersion?: 'course.example/v1';
  kind?: 'Website';
  metadata?: ObjectMeta;
  spec: WebsiteSpec;
  status?: WebsiteStatus;
}

/** The desired state of a Website. The apiserver applies defaults, so a stored Website has all three fields. */
export interface WebsiteSpec {
  /** The content of the page. */
  html: string;
  /** The number of web servers, 0 or more. Defaults to 1. */
  replicas: number;
  /** The web server's image. Defaults to `nginx:1.27`. */
  image: string;
}

/** The status that the operator reports. The apiserver drops any other fields. */
export interface WebsiteStatus {
  /** `http://<name of the Service>.<namespace>` */
  url?: string;
  conditions?: Condition[];
}

/** The API resource for Websites. Clients refer to it as `websites.course.example`. */
export const websiteResource: ApiResource<'websites'> = {
  resource: 'websites',
  group: 'course.example',
  version: 'v1',
  apiVersion: 'course.example/v1',
  kind: 'Website',
  namespaced: true,
};

/** The label on every object created for a Website. Its value is the Website's name. */
export const websiteLabel = 'course.example/website';

/** The ConfigMap that lists the Websites in all namespaces. */
export const websiteDirectory = { namespace: 'kube-public', name: 'websites' } as const;

const stringType = { type: 'string' };

const specSchema = {
  type: 'object',
  required: ['html'],
  properties: {
    html: { ...stringType, description: 'The page.' },
    replicas: { type: 'integer', minimum: 0, default: 1, description: 'How many web servers run.' },
    image: { ...stringType, default: 'nginx:1.27', description: 'The image of the web server.' },
  },
};

const conditionSchema = {
  type: 'object',
  required: ['type', 'status'],
  properties: {
    type: stringType,
    status: { ...stringType, enum: ['True', 'False', 'Unknown'] },
    observedGeneration: { type: 'integer' },
    lastTransitionTime: { ...stringType, format: 'date-time' },
    reason: stringType,
    message: stringType,
  },
};

const websiteSchema = {
  type: 'object',
  description: 'One page, and the web servers that show it.',
  required: ['spec'],
  properties: {
    // This keeps the name valid as a Service name, even with a few characters added.
    metadata: {
      type: 'object',
      properties: {
        name: { ...stringType, maxLength: 40, pattern: '^[a-z]([-a-z0-9]*[a-z0-9])?$' },
      },
    },
    spec: specSchema,
    status: {
      type: 'object',
      properties: { url: stringType, conditions: { type: 'array', items: conditionSchema } },
    },
  },
};

const { group, resource: plural, version, kind } = websiteResource;

/** The CustomResourceDefinition for Websites. */
export const websiteDefinition: Unstructured = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: `${plural}.${group}` },
  spec: {
    group,
    scope: 'Namespaced',
    names: { plural, singular: 'website', kind },
    versions: [
      {
        name: version,
        served: true,
        storage: true,
        subresources: { status: {} },
        schema: { openAPIV3Schema: websiteSchema },
        additionalPrinterColumns: [
          {
            name: 'Ready',
            ...stringType,
            jsonPath: '.status.conditions[?(@.type=="Ready")].status',
          },
          { name: 'URL', ...stringType, jsonPath: '.status.url' },
          { name: 'Age', type: 'date', jsonPath: '.metadata.creationTimestamp' },
        ],
      },
    ],
  },
};
