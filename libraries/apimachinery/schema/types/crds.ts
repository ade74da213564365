/** Types for CustomResourceDefinitions. See `../type-table.ts` for the notation. */
export const crdTypes = {
  'apiextensions.k8s.io/v1': `
kind CustomResourceDefinition: metadata+:ObjectMeta spec+^:CustomResourceDefinitionSpec
  status+:CustomResourceDefinitionStatus
CustomResourceDefinitionSpec: group+^ 3=names+^:CustomResourceDefinitionNames scope+^:~ResourceScope
  7=versions+^:CustomResourceDefinitionVersion[] 9=conversion:CustomResourceConversion preserveUnknownFields:bool
CustomResourceDefinitionNames: plural+^ singular shortNames[] kind+^ listKind categories[]
CustomResourceDefinitionVersion: name+^ served+^:bool storage+^:bool schema:CustomResourceValidation
  subresources:CustomResourceSubresources additionalPrinterColumns:CustomResourceColumnDefinition[] deprecated:bool
  deprecationWarning* selectableFields:SelectableField[]
CustomResourceValidation: openAPIV3Schema:JSONSchemaProps
CustomResourceSubresources: status:CustomResourceSubresourceStatus scale:CustomResourceSubresourceScale
CustomResourceSubresourceStatus:
CustomResourceSubresourceScale: specReplicasPath+^ statusReplicasPath+^ labelSelectorPath*
CustomResourceColumnDefinition: name+^ type+^ format description priority:int32 jsonPath+^
SelectableField: jsonPath+^
CustomResourceConversion: strategy+^:~ConversionStrategyType webhook:WebhookConversion
WebhookConversion: 2=clientConfig:WebhookClientConfig conversionReviewVersions+^[]
WebhookClientConfig: service:ServiceReference caBundle:bytes url*
ServiceReference: namespace+^ name+^ path* port*:int32
CustomResourceDefinitionStatus: conditions+:CustomResourceDefinitionCondition[/type]
  acceptedNames+:CustomResourceDefinitionNames storedVersions+[]
CustomResourceDefinitionCondition: type+^:~CustomResourceDefinitionConditionType status+^:~ConditionStatus
  lastTransitionTime+:Time reason message
json JSONSchemaProps: id $schema:~JSONSchemaURL $ref* description type format title default:JSON maximum*:double
  exclusiveMaximum:bool minimum*:double exclusiveMinimum:bool maxLength*:int64 minLength*:int64 pattern maxItems*:int64
  minItems*:int64 uniqueItems:bool multipleOf*:double enum:JSON[] maxProperties*:int64 minProperties*:int64 required[]
  items:JSONSchemaProps allOf:JSONSchemaProps[] oneOf:JSONSchemaProps[] anyOf:JSONSchemaProps[] not:JSONSchemaProps
  properties:JSONSchemaProps{} additionalProperties:JSONSchemaProps!orBool patternProperties:JSONSchemaProps{}
  dependencies:JSON{} additionalItems:JSONSchemaProps!orBool definitions:JSONSchemaProps{}
  externalDocs:ExternalDocumentation example:JSON nullable:bool x-kubernetes-preserve-unknown-fields*:bool
  x-kubernetes-embedded-resource:bool x-kubernetes-int-or-string:bool x-kubernetes-list-map-keys[] x-kubernetes-list-type*
  x-kubernetes-map-type* x-kubernetes-validations:ValidationRule[/rule]
ExternalDocumentation: description url
ValidationRule: rule+^ message messageExpression reason*:~FieldValueErrorReason fieldPath optionalOldSelf*:bool
`,
};
