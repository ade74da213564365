/**
 * Types for admission, aggregation, authentication, authorization, RBAC, certificates and flow
 * control. See `../type-table.ts` for the notation.
 */
export const accessTypes = {
  'admissionregistration.k8s.io/v1': `
kind MutatingWebhookConfiguration: metadata+:ObjectMeta webhooks:MutatingWebhook[name]
kind ValidatingWebhookConfiguration: metadata+:ObjectMeta webhooks:ValidatingWebhook[name]
MutatingWebhook: name+^ clientConfig+^:WebhookClientConfig rules:RuleWithOperations[] failurePolicy*:~FailurePolicyType
  namespaceSelector:LabelSelector sideEffects*+^:~SideEffectClass timeoutSeconds*:int32 admissionReviewVersions+^[]
  matchPolicy*:~MatchPolicyType reinvocationPolicy*:~ReinvocationPolicyType objectSelector:LabelSelector
  matchConditions:MatchCondition[name]
ValidatingWebhook: name+^ clientConfig+^:WebhookClientConfig rules:RuleWithOperations[] failurePolicy*:~FailurePolicyType
  namespaceSelector:LabelSelector sideEffects*+^:~SideEffectClass timeoutSeconds*:int32 admissionReviewVersions+^[]
  matchPolicy*:~MatchPolicyType objectSelector:LabelSelector matchConditions:MatchCondition[name]
RuleWithOperations: operations:~OperationType[] ...Rule
Rule: apiGroups[] apiVersions[] resources[] scope*:~ScopeType
WebhookClientConfig: service:ServiceReference caBundle:bytes url*
ServiceReference: namespace+^ name+^ path* port*:int32
MatchCondition: name+^ expression+^
kind ValidatingAdmissionPolicy: metadata+:ObjectMeta spec+:ValidatingAdmissionPolicySpec
  status+:ValidatingAdmissionPolicyStatus
kind ValidatingAdmissionPolicyBinding: metadata+:ObjectMeta spec+:ValidatingAdmissionPolicyBindingSpec
ValidatingAdmissionPolicySpec: paramKind:ParamKind matchConstraints:MatchResources validations:Validation[]
  failurePolicy*:~FailurePolicyType auditAnnotations:AuditAnnotation[] matchConditions:MatchCondition[name]
  variables:Variable[name]
ValidatingAdmissionPolicyStatus: observedGeneration:int64 typeChecking:TypeChecking conditions:Condition[/type]
ValidatingAdmissionPolicyBindingSpec: policyName paramRef:ParamRef matchResources:MatchResources
  validationActions:~ValidationAction[/set]
MatchResources: namespaceSelector:LabelSelector objectSelector:LabelSelector resourceRules:NamedRuleWithOperations[]
  excludeResourceRules:NamedRuleWithOperations[] 7=matchPolicy*:~MatchPolicyType
NamedRuleWithOperations: resourceNames[] ...RuleWithOperations
Validation: expression+^ message reason*:~StatusReason messageExpression
Variable: name+^ expression+^
AuditAnnotation: key+^ valueExpression+^
TypeChecking: expressionWarnings:ExpressionWarning[]
ExpressionWarning: 2=fieldRef+^ warning+^
atomic ParamKind: apiVersion kind
atomic ParamRef: name namespace selector:LabelSelector parameterNotFoundAction*:~ParameterNotFoundActionType
`,
  'apiregistration.k8s.io/v1': `
kind APIService: metadata+:ObjectMeta spec+:APIServiceSpec status+:APIServiceStatus
APIServiceSpec: service:ServiceReference group version insecureSkipTLSVerify:bool caBundle:bytes
  7=groupPriorityMinimum+^:int32 versionPriority+^:int32
APIServiceStatus: conditions:APIServiceCondition[type]
APIServiceCondition: type+^:~APIServiceConditionType status+^:~ConditionStatus lastTransitionTime+:Time reason message
ServiceReference: namespace name port*:int32
`,
  'authentication.k8s.io/v1': `
kind TokenRequest: metadata+:ObjectMeta spec+^:TokenRequestSpec status+:TokenRequestStatus
TokenRequestSpec: audiences+^[] 3=boundObjectRef*+:BoundObjectReference expirationSeconds*+:int64
TokenRequestStatus: token+^ expirationTimestamp+^:Time
BoundObjectReference: kind apiVersion name uid:~types.UID
kind TokenReview: metadata+:ObjectMeta spec+^:TokenReviewSpec status+:TokenReviewStatus
TokenReviewSpec: token audiences[]
TokenReviewStatus: authenticated:bool user+:UserInfo error audiences[]
UserInfo: username uid groups[] extra:ExtraValue{}
kind SelfSubjectReview: metadata+:ObjectMeta status+:SelfSubjectReviewStatus
SelfSubjectReviewStatus: userInfo+:UserInfo
`,
  'authorization.k8s.io/v1': `
kind SubjectAccessReview: metadata+:ObjectMeta spec+^:SubjectAccessReviewSpec status+:SubjectAccessReviewStatus
kind LocalSubjectAccessReview: metadata+:ObjectMeta spec+^:SubjectAccessReviewSpec status+:SubjectAccessReviewStatus
kind SelfSubjectAccessReview: metadata+:ObjectMeta spec+^:SelfSubjectAccessReviewSpec status+:SubjectAccessReviewStatus
kind SelfSubjectRulesReview: metadata+:ObjectMeta spec+^:SelfSubjectRulesReviewSpec status+:SubjectRulesReviewStatus
SubjectAccessReviewSpec: resourceAttributes:ResourceAttributes nonResourceAttributes:NonResourceAttributes user groups[]
  extra:ExtraValue{} uid
SelfSubjectAccessReviewSpec: resourceAttributes:ResourceAttributes nonResourceAttributes:NonResourceAttributes
SubjectAccessReviewStatus: allowed+^:bool reason evaluationError denied:bool
ResourceAttributes: namespace verb group version resource subresource name fieldSelector:FieldSelectorAttributes
  labelSelector:LabelSelectorAttributes
FieldSelectorAttributes: rawSelector requirements:FieldSelectorRequirement[]
LabelSelectorAttributes: rawSelector requirements:LabelSelectorRequirement[]
NonResourceAttributes: path verb
SelfSubjectRulesReviewSpec: namespace
SubjectRulesReviewStatus: resourceRules+^:ResourceRule[] nonResourceRules+^:NonResourceRule[] incomplete+^:bool
  evaluationError
ResourceRule: verbs+^[] apiGroups[] resources[] resourceNames[]
NonResourceRule: verbs+^[] nonResourceURLs[]
`,
  'rbac.authorization.k8s.io/v1': `
kind ClusterRole: metadata+:ObjectMeta rules+:PolicyRule[] aggregationRule:AggregationRule
kind ClusterRoleBinding: metadata+:ObjectMeta subjects:Subject[] roleRef+^:RoleRef
kind Role: metadata+:ObjectMeta rules+:PolicyRule[]
kind RoleBinding: metadata+:ObjectMeta subjects:Subject[] roleRef+^:RoleRef
AggregationRule: clusterRoleSelectors:LabelSelector[]
PolicyRule: verbs+^[] apiGroups[] resources[] resourceNames[] nonResourceURLs[]
atomic RoleRef: apiGroup+^ kind+^ name+^
atomic Subject: kind+^ apiGroup name+^ namespace
`,
  'certificates.k8s.io/v1': `
kind CertificateSigningRequest: metadata+:ObjectMeta spec+^:CertificateSigningRequestSpec
  status+:CertificateSigningRequestStatus
CertificateSigningRequestSpec: request+^:bytes username uid groups[] usages:~KeyUsage[] extra:ExtraValue{} signerName+^
  expirationSeconds*:int32
CertificateSigningRequestStatus: conditions:CertificateSigningRequestCondition[/type] certificate:bytes
CertificateSigningRequestCondition: type+^:~RequestConditionType reason message lastUpdateTime+:Time
  lastTransitionTime+:Time status+^:~ConditionStatus
`,
  'flowcontrol.apiserver.k8s.io/v1': `
kind FlowSchema: metadata+:ObjectMeta spec+:FlowSchemaSpec status+:FlowSchemaStatus
kind PriorityLevelConfiguration: metadata+:ObjectMeta spec+:PriorityLevelConfigurationSpec
  status+:PriorityLevelConfigurationStatus
FlowSchemaSpec: priorityLevelConfiguration+^:PriorityLevelConfigurationReference matchingPrecedence+:int32
  distinguisherMethod:FlowDistinguisherMethod rules:PolicyRulesWithSubjects[]
FlowSchemaStatus: conditions:FlowSchemaCondition[type]
FlowSchemaCondition: type:~FlowSchemaConditionType status:~ConditionStatus lastTransitionTime+:Time reason message
PriorityLevelConfigurationReference: name+^
FlowDistinguisherMethod: type+^:~FlowDistinguisherMethodType
PolicyRulesWithSubjects: subjects+^:Subject[] resourceRules:ResourcePolicyRule[] nonResourceRules:NonResourcePolicyRule[]
Subject: kind+^:~SubjectKind user:UserSubject group:GroupSubject serviceAccount:ServiceAccountSubject
UserSubject: name+^
GroupSubject: name+^
ServiceAccountSubject: namespace+^ name+^
ResourcePolicyRule: verbs+^[/set] apiGroups+^[/set] resources+^[/set] clusterScope:bool namespaces+[/set]
NonResourcePolicyRule: verbs+^[/set] 6=nonResourceURLs+^[/set]
PriorityLevelConfigurationSpec: type+^:~PriorityLevelEnablement limited:LimitedPriorityLevelConfiguration
  exempt:ExemptPriorityLevelConfiguration
PriorityLevelConfigurationStatus: conditions:PriorityLevelConfigurationCondition[type]
PriorityLevelConfigurationCondition: type:~PriorityLevelConfigurationConditionType status:~ConditionStatus
  lastTransitionTime+:Time reason message
LimitedPriorityLevelConfiguration: nominalConcurrencyShares*+:int32 limitResponse+:LimitResponse lendablePercent*:int32
  borrowingLimitPercent*:int32
ExemptPriorityLevelConfiguration: nominalConcurrencyShares*:int32 lendablePercent*:int32
LimitResponse: type+^:~LimitResponseType queuing:QueuingConfiguration
QueuingConfiguration: queues+:int32 handSize+:int32 queueLengthLimit+:int32
`,
};
